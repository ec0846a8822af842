import { isOutOfContact } from '../../../classroom/live/attention';
import type { LiveStudent } from '../../../classroom/live/protocol';
import { type Examinee, phaseOf } from '../../../classroom/sittings/examinees';
import { useMessages } from '../../messages';
import { examMessages } from './messages';

interface Props {
  readonly examinees: readonly Examinee[];
  readonly students: readonly LiveStudent[];
  readonly now: number;
}

/** Names the students in a running sitting whose latest work may not have arrived. */
export function OfflineWarning({ examinees, students, now }: Props) {
  const words = useMessages(examMessages).collect;

  const isOffline = (id: string) => students.some((live) => live.id === id && isOutOfContact(live));
  const names = examinees
    .filter(({ id, sittings }) => phaseOf(sittings.at(-1), now) === 'running' && isOffline(id))
    .map(({ name }) => name);

  return names.length > 0 && <p className="is-warn">{words.offline(names.join(', '))}</p>;
}
