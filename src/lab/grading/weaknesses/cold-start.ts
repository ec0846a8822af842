/** Whether the nodes and services come back after a power cut, which erases whatever was set only at run time. */
import { clustersOf, findNode, isIdle } from '../../../analysis/facts/clusters';
import { unitFacts } from '../../../analysis/facts/units';
import { problemText } from '../../../analysis/judge/messages';
import { observe } from '../../../analysis/judge/observe';
import { RECOVERY_MS } from '../../../analysis/recovery/watch';
import { type Baseline, forkOf } from '../../../analysis/stress/baseline';
import { isRestricted } from '../../../analysis/stress/restrictions';
import { scenariosOf } from '../../../analysis/stress/scenarios';
import { isServed, tryTakeover } from '../../../analysis/stress/takeover';
import { storageServers } from '../../../analysis/stress/topology';
import { injectFault } from '../../../faults/inject';
import { weakMemoize } from '../../../kernel/memoize';
import { entryOf } from '../../../kernel/records';
import { syncAll } from '../../../storage/cache';
import { joined } from '../../../text/translated';
import type { World } from '../../../world/world';
import { isOccupied } from '../occupied';
import { takeoverText } from '../takeover';
import { unfinishedStarts } from '../unfinished-starts';
import { awaitOutcome } from '../watching';
import type { Search, Weakness } from './weakness';

const POLL_MS = 5_000;

export const LOST_AT_BOOT = {
  id: 'lost-at-boot',
  advice: {
    ko: '재부팅하면 사라지는 설정, /run 아래의 파일, 활성화하지 않은 유닛이 있는지 확인합니다.',
    en: "Look for settings that last only until a reboot, files under /run, and units that aren't enabled.",
  },
} as const;

const SLOW_START_ADVICE = {
  ko: '테스트가 끝날 때까지 시작이 완료되지 않았습니다. 시작이 왜 느린지, 무엇을 기다리는지 확인합니다.',
  en: 'The test ended before the start did. Find out why it is slow, or what it waits for.',
};

/** What worked in the baseline, and doesn't in a later world. */
function losses({ topology, observation }: Baseline, world: World): Weakness[] {
  const absent = topology.nodes.filter(({ machine }) => !findNode(world, machine)?.node.online);
  if (absent.length > 0)
    return absent.map(({ machine }) => ({
      ...LOST_AT_BOOT,
      machines: [machine],
      text: {
        ko: `노드를 껐다 켜면 ${machine} 노드가 클러스터에 합류하지 못합니다.`,
        en: `After the nodes are powered off and on, ${machine} can't join the cluster.`,
      },
    }));
  const working = observation.services.filter(({ problem }) => !problem).map(({ service }) => service.id);
  const starts = unfinishedStarts(world);
  const advice = starts.length > 0 ? joined(SLOW_START_ADVICE, LOST_AT_BOOT.advice) : LOST_AT_BOOT.advice;
  const minutes = RECOVERY_MS / 60_000;
  return observe(world, observation).services.flatMap(({ service: { id }, problem }) => {
    if (!problem || !working.includes(id)) return [];
    const seen = {
      ko: `노드를 껐다 켜면 ${id} 서비스가 ${minutes}분 안에 돌아오지 않습니다.`,
      en: `After the nodes are powered off and on, ${id} doesn't come back within ${minutes} minutes.`,
    };
    return { ...LOST_AT_BOOT, resources: [id], text: joined(seen, problemText(problem), ...starts), advice };
  });
}

/**
 * A copy in which the lab's faults are cleared and the nodes have booted. Storage servers stay on, or boot first if they are nodes
 * too: the order in which they and their clients boot isn't the student's doing. A node that stayed on would rightly fence the others.
 */
export const coldStart = weakMemoize(async (baseline: Baseline): Promise<{ world: World; lost: Weakness[] }> => {
  const { world, topology } = baseline;
  const nodes = clustersOf(world).flatMap((cluster) => cluster.nodes.map(({ machine }) => machine));
  const machines = [...new Set(nodes)];
  if (machines.length === 0) return { world, lost: [] };
  const sandbox = forkOf(world);
  sandbox.runtime.transact((draft) => {
    injectFault(draft, { kind: 'heal' });
    for (const machine of Object.values(draft.machines)) if (machine.power === 'running') syncAll(draft, machine);
    for (const { name } of machines) injectFault(draft, { kind: 'power', machine: name, action: 'off' });
  });
  const powerOf = (name: string) => entryOf(sandbox.world.machines, name)?.power;
  const names = machines.map(({ name }) => name);
  const servers = storageServers(topology).filter((name) => names.includes(name));
  for (const group of [servers, names.filter((name) => !servers.includes(name))].filter(({ length }) => length > 0)) {
    sandbox.runtime.transact((draft) => {
      for (const machine of group) injectFault(draft, { kind: 'power', machine, action: 'on' });
    });
    await sandbox.runtime.run(world.now + RECOVERY_MS, () => group.every((name) => powerOf(name) === 'running'));
  }
  // Starting the cluster by hand is a weakness of its own, which a lab may tolerate.
  for (const machine of machines)
    if (!unitFacts(machine, 'pacemaker').enabled && powerOf(machine.name) === 'running')
      await sandbox.command(machine.name, 'systemctl start --no-block pacemaker');
  const isBack = () => isIdle(sandbox.world) && losses(baseline, sandbox.world).length === 0;
  await awaitOutcome(sandbox, isBack, { stepMs: POLL_MS });
  return { world: sandbox.world, lost: losses(baseline, sandbox.world) };
});

/** A spare node shows what it has lost only when it has to serve. */
async function lostTakeovers(baseline: Baseline, world: World): Promise<Weakness[]> {
  const restarted = { ...baseline, world, observation: observe(world, baseline.observation) };
  const found: Weakness[] = [];
  for (const fault of scenariosOf(restarted, { kinds: ['move'] }).flatMap(({ faults }) => faults)) {
    if (fault.kind !== 'move' || isRestricted(baseline, fault.service, fault.machine)) continue;
    const { service, machine } = fault;
    if (isOccupied(restarted, service, machine)) continue;
    const takeover = await tryTakeover(restarted, service, machine);
    if (isServed(takeover) || !isServed(await tryTakeover(baseline, service, machine))) continue;
    const seen = {
      ko: `노드를 껐다 켜면 ${machine} 노드가 ${service} 서비스를 넘겨받지 못합니다.`,
      en: `After the nodes are powered off and on, ${machine} can no longer take over ${service}.`,
    };
    found.push({
      ...LOST_AT_BOOT,
      resources: [service],
      machines: [machine],
      text: joined(seen, takeoverText(service, takeover)),
    });
  }
  return found;
}

/** Without real services, only membership is at stake, and the review reads that from the nodes' files. */
export const lostAtBoot: Search = async (baseline) => {
  const primitives = baseline.topology.services.flatMap((service) => service.primitives);
  if (primitives.every(({ type }) => type === 'Dummy')) return [];
  const { world, lost } = await coldStart(baseline);
  return lost.length > 0 ? lost : lostTakeovers(baseline, world);
};
