import { stateOf } from '../../../classroom/live/attention';
import { examineesOf, phaseOf } from '../../../classroom/sittings/examinees';
import type { ExamOverview } from '../../../classroom/sittings/overview';
import { useMessages } from '../../messages';
import { useGradebook } from '../gradebook/current-gradebook';
import { useConnection } from '../live/connection';
import { examMessages } from './messages';

/** Names the students in a running sitting whose latest work may not have arrived. */
export function OfflineWarning({ exam, now }: { exam: ExamOverview; now: number }) {
  const words = useMessages(examMessages).collect;
  const { view } = useConnection();
  const { gradebook } = useGradebook();

  const isOffline = (id: string) => view?.students.some((live) => live.id === id && stateOf(live) === 'offline');
  const names = examineesOf(exam, gradebook)
    .filter(({ id, sittings }) => phaseOf(sittings.at(-1), now) === 'running' && isOffline(id))
    .map(({ name }) => name);

  return names.length > 0 && <p className="is-warn">{words.offline(names.join(', '))}</p>;
}
