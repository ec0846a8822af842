import { useMessages, useTranslate } from '../../messages';
import { showError } from '../../shared/state/actions';
import { isWorkIn } from '../next/step';
import { takeStep } from '../next/take-step';
import { useStep } from '../next/use-step';
import { openSuggestedDrill } from '../result/open-suggested-drill';
import { useRecord } from '../skills/use-record';
import { shopMessages } from './messages';

interface Props {
  readonly lab: string;
  /** Every disaster is survived. */
  readonly isComplete: boolean;
}

/** Leads back to the course, once that has taught nothing more for this lab. */
export default function OnwardButton({ lab, isComplete }: Props) {
  const t = useMessages(shopMessages);
  const translate = useTranslate();
  const record = useRecord();
  const step = useStep(record);
  if (!step || record.syllabus === undefined || isWorkIn(step.target, lab)) return null;

  // Whoever has finished the shop without the course has no use for its first lab.
  const isPastCourse = isComplete && step.reason === 'firstLab';
  const label = t.next(isPastCourse ? t.drill : translate(step.target.title));
  const open = () => (isPastCourse ? openSuggestedDrill() : takeStep(step.target, false));

  return (
    <button
      type="button"
      className="quiet-button shop-onward"
      title={label}
      onClick={() => void open().catch(showError)}
    >
      {label}
    </button>
  );
}
