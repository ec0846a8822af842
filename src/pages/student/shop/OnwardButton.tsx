import { useMessages, useTranslate } from '../../messages';
import { showError } from '../../shared/state/actions';
import { isWorkIn } from '../next/step';
import { takeStep } from '../next/take-step';
import { useStep } from '../next/use-step';
import { useRecord } from '../skills/use-record';
import { shopMessages } from './messages';

/** Leads back to the course, once that has taught nothing more for this lab. */
export default function OnwardButton({ lab }: { lab: string }) {
  const t = useMessages(shopMessages);
  const translate = useTranslate();
  const record = useRecord();
  const target = useStep(record)?.target;
  if (!target || record.syllabus === undefined || isWorkIn(target, lab)) return null;

  const label = t.next(translate(target.title));

  return (
    <button
      type="button"
      className="quiet-button shop-onward"
      title={label}
      onClick={() => void takeStep(target, false).catch(showError)}
    >
      {label}
    </button>
  );
}
