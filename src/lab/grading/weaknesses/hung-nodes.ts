/** A node hangs, and the cluster fences it in its own way. What it reports is compared with what happened to the machine. */
import { isFencingEnabled, peersOf, tryFencing } from '../../../analysis/diagnosis/fence-trial';
import { type Cluster, type ClusterNode, clustersOf, findNode } from '../../../analysis/facts/clusters';
import { modelOf, writtenPrimitives } from '../../../analysis/facts/model';
import { keyedDisks } from '../../../analysis/facts/san';
import { RECOVERY_MS } from '../../../analysis/recovery/watch';
import { forkOf } from '../../../analysis/stress/baseline';
import type { Fault } from '../../../faults/fault';
import { injectFault } from '../../../faults/inject';
import { entryOf } from '../../../kernel/records';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { awaitOutcome } from '../watching';
import { coldStart, LOST_AT_BOOT } from './cold-start';
import type { Search, Weakness } from './weakness';

const POLL_MS = 500;
/** A watchdog or a power switch may act a little after the report. */
const GRACE_MS = 30_000;

type Fate = 'not-fenced' | 'untouched' | 'cut-off' | 'off' | 'restarted';

function fateOf(machine: Machine, earlier: World, later: World): Fate {
  const { power, boot } = entryOf(later.machines, machine.name) ?? machine;
  if (power === 'off') return 'off';
  if (boot !== machine.boot) return 'restarted';
  return keyedDisks(machine, later) < keyedDisks(machine, earlier) ? 'cut-off' : 'untouched';
}

async function hang(world: World, { name, machine }: ClusterNode): Promise<Fate> {
  const sandbox = forkOf(world);
  // Freezing a virtual machine also freezes its watchdog, which no setting could help.
  const fault: Fault = machine.sbd
    ? { kind: 'process', machine: machine.name, name: 'corosync', action: 'stop' }
    : { kind: 'power', machine: machine.name, action: 'freeze' };
  sandbox.runtime.transact((draft) => injectFault(draft, fault));
  const report = () =>
    sandbox.world.history.findLast(
      ({ kind, time, facts }) =>
        time > world.now && kind === 'pacemaker.fenced' && facts.node === name && facts.action !== 'on',
    );
  const fate = () => fateOf(machine, world, sandbox.world);
  await awaitOutcome(sandbox, () => report() !== undefined || fate() === 'restarted', { stepMs: POLL_MS });
  if (fate() === 'restarted') return 'restarted';
  if (!report()?.facts.ok) return 'not-fenced';
  if (fate() === 'cut-off') return 'cut-off';
  await sandbox.runtime.run(sandbox.world.now + GRACE_MS, () => fate() === 'restarted');
  return fate();
}

/** A device that works hides those that would be asked after it, so the machine's power control is made to fail. */
async function hasFalseFallback(world: World, cluster: Cluster, node: ClusterNode): Promise<boolean> {
  const [peer] = peersOf(cluster, node);
  if (!peer) return false;
  const sandbox = forkOf(world);
  sandbox.runtime.transact((draft) =>
    injectFault(draft, { kind: 'fence', machine: node.machine.name, state: 'fails' }),
  );
  const { status } = await sandbox.command(peer.machine.name, `stonith_admin --fence '${node.name}'`, {
    limit: RECOVERY_MS,
  });
  return status === 0 && fateOf(node.machine, world, sandbox.world) === 'untouched';
}

const deviceCount = ({ cib }: Cluster): number =>
  writtenPrimitives(modelOf(cib)).filter(({ isFenceDevice }) => isFenceDevice).length;

const hasFencing = (cluster: Cluster): boolean =>
  isFencingEnabled(cluster) && (deviceCount(cluster) > 0 || cluster.nodes.some(({ machine }) => machine.sbd));

async function isFenceable(world: World, machine: string): Promise<boolean> {
  const found = findNode(world, machine);
  return found !== undefined && (await tryFencing(world, found.cluster, found.node)).is === 'fenced';
}

const staysOff = (machine: string): Weakness => ({
  id: 'stays-off',
  machines: [machine],
  text: { ko: `${machine} 노드가 펜싱된 뒤에 다시 켜지지 않습니다.`, en: `${machine} stays off after it is fenced.` },
  advice: {
    ko: '누군가 켤 때까지 노드 하나가 부족합니다. `stonith-action`과 펜스 장치의 `pcmk_reboot_action`을 확인합니다.',
    en: "The cluster is a node short until somebody powers it on. Check `stonith-action` and the device's `pcmk_reboot_action`.",
  },
});

const falselyFenced = (machine: string): Weakness => ({
  id: 'false-fencing',
  machines: [machine],
  text: {
    ko: `${machine} 머신의 전원이 차단되지 않았는데도 펜스 장치가 성공을 보고합니다.`,
    en: `A fence device reports success although ${machine} has not lost its power.`,
  },
  advice: {
    ko: '리소스가 두 곳에서 실행될 수 있습니다. 예비 장치를 포함해 각 장치가 어느 머신을 끄는지 확인합니다.',
    en: 'Its resources could then run twice. Check which machine each device switches, including the fallback devices.',
  },
});

const noLongerFenced = (machine: string): Weakness => ({
  ...LOST_AT_BOOT,
  key: 'fencing',
  machines: [machine],
  text: {
    ko: `노드를 껐다 켜면 ${machine} 노드를 더 이상 펜싱할 수 없습니다.`,
    en: `After the nodes are powered off and on, ${machine} can no longer be fenced.`,
  },
});

/** It follows the cold start, so that one trial also shows whether fencing outlasts a reboot. */
export const hungNodes: Search = async (baseline) => {
  if (!clustersOf(baseline.world).some(hasFencing)) return [];
  const { world } = await coldStart(baseline);
  const found: Weakness[] = [];
  for (const cluster of clustersOf(world).filter(hasFencing)) {
    const hasSeveral = deviceCount(cluster) > 1;
    const nodes = cluster.nodes.filter((each) => each.online && peersOf(cluster, each).length > 0);
    for (const node of nodes) {
      const machine = node.machine.name;
      const fate = await hang(world, node);
      if (fate === 'off') found.push(staysOff(machine));
      // The others may merely have lost quorum with it.
      if (fate === 'not-fenced' && !(await isFenceable(world, machine)) && (await isFenceable(baseline.world, machine)))
        found.push(noLongerFenced(machine));
      if (fate === 'untouched' || (hasSeveral && (await hasFalseFallback(world, cluster, node))))
        found.push(falselyFenced(machine));
    }
  }
  return found;
};
