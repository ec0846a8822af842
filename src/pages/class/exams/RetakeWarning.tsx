import { type LoggedChange, rulesOf } from '../../../classroom/sittings/changes';
import type { Examinee } from '../../../classroom/sittings/examinees';
import { useMessages } from '../../messages';
import { examMessages } from './messages';

interface Props {
  readonly changes: readonly LoggedChange[];
  readonly examinees: readonly Examinee[];
}

/** Names the students who lose an allowed sitting when the exam is collected. */
export function RetakeWarning({ changes, examinees }: Props) {
  const words = useMessages(examMessages).collect;

  const names = examinees
    .filter(({ id, sittings }) => rulesOf(changes, id).granted > sittings.length)
    .map(({ name }) => name);

  return names.length > 0 && <p className="is-warn">{words.retakes(names.join(', '))}</p>;
}
