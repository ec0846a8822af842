import { useId } from 'react';
import { answerFormOf } from '../../../course/answers';
import type { Explainer, Gauge } from '../../../course/schema';
import { useMessages } from '../../messages';
import { type CourseMessages, courseMessages } from './messages';

/** Formats a measured value or an answer for display. */
export function readingText({ kind }: Gauge, reading: string, t: CourseMessages): string {
  if (kind === 'works') return reading === 'yes' ? t.yes : t.no;
  if (kind === 'seconds') return t.seconds(reading);
  return reading || (kind === 'prints' || kind === 'order' ? t.nothing : t.nobody);
}

interface Props {
  readonly explainer: Explainer;
  /** Null means unanswered. The empty string means "no node". */
  readonly answer: string | null;
  readonly onChange: (answer: string | null) => void;
}

export function AnswerField({ explainer, answer, onChange }: Props) {
  const t = useMessages(courseMessages);
  const name = useId();
  const { pick, choices } = answerFormOf(explainer);
  if (pick === 'number') {
    return (
      <label>
        <input type="number" min={0} step="any" onChange={({ target }) => onChange(target.value || null)} />
        {t.roughly}
      </label>
    );
  }
  const isChosen = (choice: string) =>
    pick === 'one' ? answer === choice : answer?.split(' ').includes(choice) === true;
  const choose = (choice: string) => {
    if (pick === 'one' || choice === '') onChange(answer === choice ? null : choice);
    else onChange(choices.filter((each) => isChosen(each) !== (each === choice)).join(' ') || null);
  };
  return (pick === 'one' ? choices : [...choices, '']).map((choice) => (
    <label key={choice}>
      <input
        type={pick === 'one' ? 'radio' : 'checkbox'}
        name={name}
        checked={isChosen(choice)}
        onChange={() => choose(choice)}
      />
      {readingText(explainer.gauge, choice, t)}
    </label>
  ));
}
