import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { ActiveFaults } from '../../student/faults/ActiveFaults';
import { FaultChoices } from '../../student/faults/FaultChoices';
import { faultMessages } from '../../student/faults/messages';

/** The student's faults, without the predictions. */
export function Faults() {
  const t = useMessages(faultMessages);
  const hasCluster = useSession(({ view }) => Object.values(view.machines).some(({ site }) => site));

  return (
    <section className="fault-panel" aria-label={t.title}>
      <div className="fault-scroll">
        <FaultChoices hasCluster={hasCluster} startsWithPeer />
      </div>
      <ActiveFaults title={t.broken} />
    </section>
  );
}
