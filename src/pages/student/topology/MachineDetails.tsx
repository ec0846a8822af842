import { entryOf } from '../../../kernel/records';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { Explanation } from '../why/Explanation';
import type { TopologyActions } from './actions';
import { MachineFacts } from './MachineFacts';
import { topologyMessages } from './messages';
import { ResourceButton } from './ResourceButton';
import { useDrawnView } from './use-drawn-view';

/** Details of the selected machine. */
export default function MachineDetails({ machine: name, actions }: { machine: string; actions: TopologyActions }) {
  const { status } = useMessages();
  const t = useMessages(topologyMessages).topology;
  const view = useDrawnView();
  const machine = entryOf(view.machines, name);
  if (!machine) return null;
  const { cluster } = machine;
  return (
    <Explanation className="facts" title={name} note={machine.hostname}>
      <p className="fact-resources">
        <button type="button" className="button" onClick={() => act.showTerminal(name)}>
          {t.openTerminal}
        </button>
        {Object.values(view.resources).map((resource) => {
          const place = resource.places.find((each) => each.machine === name);
          return place && <ResourceButton key={resource.id} resource={resource} state={place.state} />;
        })}
      </p>
      {cluster && (
        <p>
          {t.membership}: {cluster.members.join(', ')} · {status.dc}: {cluster.dc ?? status.noDc} · {status.votes}:{' '}
          {status.votesOf(cluster.votes, cluster.expectedVotes, cluster.quorum)}
        </p>
      )}
      <MachineFacts view={view} machine={machine} actions={actions} />
    </Explanation>
  );
}
