import { clustersOf, findNode, shortName } from '../../analysis/facts/clusters';
import { primitivesIn } from '../../analysis/facts/primitives';
import { selectedResources } from '../../analysis/facts/selected-resources';
import { worldFacts } from '../../analysis/facts/world-facts';
import { entryOf } from '../../kernel/records';
import { inBoth, type Translated } from '../../text/translated';
import type { World } from '../../world/world';

/** The machines and the cluster at the end of a failed trial, in one line. `before` tells what a lost machine served. */
export function situationOf(before: World, world: World): Translated {
  const parts = Object.values(world.machines)
    .filter(({ power }) => power !== 'running')
    .map(({ name }) => {
      const isTarget = (entryOf(worldFacts(before).machines, name)?.target.names.length ?? 0) > 0;
      return {
        ko: `${name} 중단${isTarget ? '(iSCSI 타깃이므로 디스크도 함께 사라짐)' : ''}`,
        en: `${name} is down${isTarget ? ', and with it the disks of its iSCSI target' : ''}`,
      };
    });
  const [cluster] = clustersOf(world);
  if (cluster) {
    const remotes = Object.values(world.machines)
      .filter(({ power, pacemaker }) => power === 'running' && pacemaker?.remote)
      .flatMap(({ name }) => findNode(world, name)?.node ?? []);
    const online = [...cluster.nodes, ...remotes]
      .flatMap(({ name, online }) => (online ? shortName(name) : []))
      .join(' ');
    const witness = cluster.machine.name;
    parts.push({ ko: `${witness}에서 보면 온라인: ${online}`, en: `as ${witness} sees it, online: ${online}` });
    if (!cluster.machine.corosync?.quorum.quorate) parts.push({ ko: '쿼럼 없음', en: 'no quorum' });
    if (!worldFacts(world).idle) parts.push({ ko: '클러스터가 아직 작업 중', en: 'the cluster is still busy' });
    for (const { id } of primitivesIn(cluster.cib)) {
      const { machines = [], running = [], failed = false } = selectedResources(world, id)[0] ?? {};
      const onRemotes = remotes.filter(({ name }) => running.includes(name)).map(({ machine }) => machine.name);
      const on = [...machines, ...onRemotes].join(' ');
      if (failed) parts.push({ ko: `${id} 실패`, en: `${id} has failed` });
      else parts.push(on ? { ko: `${id}: ${on}`, en: `${id} on ${on}` } : { ko: `${id} 중지`, en: `${id} is stopped` });
    }
  } else parts.push({ ko: '실행 중인 클러스터 없음', en: 'no cluster runs' });
  return inBoth((language) => parts.map((part) => part[language]).join('; '));
}
