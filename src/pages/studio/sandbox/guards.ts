import { clustersOf, propertyOf } from '../../../analysis/facts/clusters';
import { primitivesIn } from '../../../analysis/facts/primitives';
import { behaviourFailure } from '../../../lab/grading/behaviours';
import type { World } from '../../../world/world';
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
      text: { ko: '클러스터가 모든 노드를 펜싱할 수 있습니다.', en: 'The cluster can fence every node.' },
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
        text: { ko: `${id} 리소스가 계속 실행됩니다.`, en: `${id} keeps running.` },
        settling: '!idle',
        invariant: { check: { running: id }, guard: true },
      });
  }
  const ignoresQuorum = (world: World) =>
    clustersOf(world).some(({ cib }) => propertyOf(cib, 'no-quorum-policy') === 'ignore');
  if (typed.includes('pcs quorum ') && !ignoresQuorum(start) && !ignoresQuorum(end)) {
    const otherwise = { ko: 'no-quorum-policy가 ignore입니다.', en: 'no-quorum-policy is ignore.' };
    proposals.push({
      ...common,
      name: 'quorum',
      text: { ko: '클러스터가 쿼럼을 무시하지 않습니다.', en: "The cluster doesn't ignore quorum." },
      invariant: { check: { holds: "property('no-quorum-policy') != 'ignore'", otherwise }, guard: true },
    });
  }
  return proposals;
}
