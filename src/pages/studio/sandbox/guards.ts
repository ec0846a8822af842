import { clustersOf, propertyOf } from '../../../analysis/facts/clusters';
import { primitivesIn } from '../../../analysis/facts/primitives';
import { behaviourFailure } from '../../../lab/grading/behaviours';
import { inBoth } from '../../../text/translated';
import type { World } from '../../../world/world';
import { sandboxMessages } from './messages';
import type { Proposal } from './proposal';

const canFence = async (world: World) => (await behaviourFailure({ fenceable: 'all' }, world)) === null;

/** Goals that keep fencing, quorum and resources working, for a solution that works on them. */
export async function proposeGuards(start: World, end: World, typed: string): Promise<Proposal[]> {
  const [cluster] = clustersOf(end);
  if (!cluster) return [];
  const common = { recommended: true, settling: null, checks: [] };
  const proposals: Proposal[] = [];
  const devices = primitivesIn(cluster.cib).filter((primitive) => primitive.class === 'stonith');
  if (['pcs stonith ', ...devices.map(({ id }) => id)].some((text) => typed.includes(text)) && (await canFence(end)))
    proposals.push({
      ...common,
      name: 'fencing',
      text: inBoth((language) => sandboxMessages[language].canFence),
      invariant: { check: { fenceable: 'all' }, guard: await canFence(start) },
    });
  const words = typed.split(/[\s;'"]+/);
  const runs = async (id: string, world: World) => (await behaviourFailure({ running: id }, world)) === null;
  for (const { id } of primitivesIn(cluster.cib)) {
    if (devices.some((device) => device.id === id) || !words.includes(id)) continue;
    if ((await runs(id, start)) && (await runs(id, end)))
      proposals.push({
        ...common,
        name: `${id}-keeps-running`,
        text: inBoth((language) => sandboxMessages[language].keepsRunning(id)),
        settling: '!idle',
        invariant: { check: { running: id }, guard: true },
      });
  }
  const ignoresQuorum = (world: World) =>
    clustersOf(world).some(({ cib }) => propertyOf(cib, 'no-quorum-policy') === 'ignore');
  if (typed.includes('pcs quorum ') && !ignoresQuorum(start) && !ignoresQuorum(end)) {
    const otherwise = inBoth((language) => sandboxMessages[language].ignoresQuorum);
    proposals.push({
      ...common,
      name: 'quorum',
      text: inBoth((language) => sandboxMessages[language].respectsQuorum),
      invariant: { check: { holds: "property('no-quorum-policy') != 'ignore'", otherwise }, guard: true },
    });
  }
  return proposals;
}
