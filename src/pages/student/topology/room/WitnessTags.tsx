import type { MachineView } from '../../../../views/cluster-view';
import { useMessages } from '../../../messages';
import { useDrawing } from '../drawing';
import { topologyMessages } from '../messages';
import { roomMessages } from './messages';
import { Tag } from './Tag';

const NAMES_MAX = 3;
const LOOKS = {
  vote: { tone: 'storage', glyph: 'check', detail: 'resource' },
  'no-vote': { tone: 'plain', glyph: 'dash', detail: 'role' },
  disconnected: { tone: 'bad', glyph: 'cross', detail: 'fault' },
} as const;

/** To which nodes a quorum device gives its vote. */
export function WitnessTags({ witness }: { witness: MachineView }) {
  const t = useMessages(roomMessages);
  const { topology } = useMessages(topologyMessages);
  const { view, scene } = useDrawing();
  if (!witness.roles?.includes('qnetd')) return null;

  const voters = Object.values(view.machines).flatMap(({ name, qdevice }) => (qdevice ? { name, ...qdevice } : []));
  return [...Map.groupBy(voters, ({ state }) => state)].map(([state, nodes]) => (
    <Tag
      key={state}
      {...LOOKS[state]}
      isEssential={!scene.focus && (state === 'disconnected' || (state === 'vote' && scene.hasVotes))}
      title={nodes[0]?.algorithm}
    >
      {t.witness[state](
        nodes.length > NAMES_MAX ? topology.machines(nodes.length) : nodes.map(({ name }) => name).join(', '),
      )}
    </Tag>
  ));
}
