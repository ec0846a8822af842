/** Brings a copy back to full strength as its administrator would, with the student's own settings. */

import { lockedOut } from '../../../analysis/diagnosis/pgsql';
import { findNode } from '../../../analysis/facts/clusters';
import { unitFacts } from '../../../analysis/facts/units';
import { failedOn } from '../../../analysis/judge/roles';
import { pendingText } from '../../../analysis/recovery/messages';
import { QUIET_MS, RECOVERY_MS, type Readiness, RecoveryWatch } from '../../../analysis/recovery/watch';
import type { Fork } from '../../../analysis/stress/fork';
import { isReplicated } from '../../../analysis/stress/replication';
import { machinesOf } from '../../../analysis/stress/topology';
import { entryOf } from '../../../kernel/records';
import { switchOutlet } from '../../../machine/mains';
import { joined } from '../../../text/translated';
import type { Machine } from '../../../world/machine';
import type { Failure } from '../failure';
import type { Copy } from './copy';
import type { DerivedFault } from './faults';
import { MESSAGES } from './messages';

/** A cluster that is whole again needs no long wait to show that nothing more is coming. */
const CALM_MS = 10_000;

/** The Pacemaker nodes that were online, and no longer are. */
export function absentNodes({ baseline, world }: Fork): Machine[] {
  const wasMember = (name: string) => entryOf(baseline.world.machines, name)?.pacemaker;
  return machinesOf(baseline.topology, world).filter(
    ({ name, pacemaker }) => wasMember(name) && !(pacemaker && findNode(world, name)?.node.online),
  );
}

export const notRejoined = (node: string): Failure => ({
  reason: MESSAGES.notRejoined(node),
  symptom: { kind: 'membership', node },
});

const isWhole = (fork: Fork): boolean =>
  absentNodes(fork).length === 0 && fork.assess().down.length === 0 && isReplicated(fork);

/** A former primary is meant to wait until somebody has replaced its data. */
async function rebuildStandbys(copy: Copy): Promise<Failure | null> {
  const { topology } = copy.fork.baseline;
  for (const node of machinesOf(topology, copy.fork.world).filter(({ pacemaker }) => pacemaker)) {
    const causes = topology.primitives.flatMap((primitive) => lockedOut(copy.fork.world, primitive, node));
    for (const { text } of causes.flatMap(({ commands = [] }) => commands)) {
      const refusal = await copy.type(node.name, text);
      if (refusal) return { reason: joined(MESSAGES.notRebuilt(node.name), refusal) };
    }
  }
  return null;
}

/**
 * Waits until the cluster is whole, or has had its time. Null if every node is back. With `mayReset`, a node that stays out is
 * reset once, as one has to be after fencing by disk.
 */
export async function awaitRecovery(copy: Copy, { mayReset = false } = {}): Promise<Failure | null> {
  const { fork } = copy;
  const reset = new Set<string>();
  let deadline = fork.world.now + RECOVERY_MS;
  let failure: Failure | null = null;

  const assess = async (): Promise<Readiness> => {
    for (const node of absentNodes(fork)) {
      const { name, power } = node;
      const isRemote = fork.baseline.topology.nodes.some((each) => each.machine === name && each.isRemote);
      const unit = isRemote ? 'pacemaker_remote' : 'pacemaker';
      // A manual start is a weakness of its own, which a lab may tolerate.
      if (power === 'running' && !node.corosync && !unitFacts(node, unit).enabled)
        await copy.type(name, `systemctl start --no-block ${unit}`);
      else if (mayReset && !reset.has(name) && (power === 'off' || copy.isQuietFor(QUIET_MS))) {
        reset.add(name);
        fork.inject({ kind: 'power', machine: name, action: power === 'off' ? 'on' : 'reset' });
        deadline = fork.world.now + RECOVERY_MS;
      }
    }
    if (!copy.isIdle || !copy.isQuietFor(CALM_MS)) return 'busy';

    failure = await rebuildStandbys(copy);
    if (failure) return 'failed';
    return isWhole(fork) ? 'ready' : 'busy';
  };

  const start = RecoveryWatch.from(fork.world);
  const isTimeUp = () => fork.world.now >= deadline;
  const { verdict, watch } = await start.follow(() => copy.advance(), { assess, isTimeUp });
  if (verdict !== 'not-judged') return failure;

  const [absent] = absentNodes(fork);
  if (absent) return notRejoined(absent.name);
  return watch.delay && isWhole(fork) ? { reason: pendingText(watch.delay), isUnjudged: true } : null;
}

/** Fencing with the action `off` leaves a PDU's outlets off, and without them no power button works. */
function restoreOutlets({ baseline, sandbox }: Fork): void {
  for (const { address, outlets } of baseline.world.rack?.pdus ?? [])
    for (const [index, outlet] of outlets.entries())
      if (outlet.on) sandbox.runtime.transact((world) => switchOutlet(world, address, index + 1, true));
}

/** A freeze stops a guest's watchdog too, which no setting could help. So the test does the reset that sbd relies on. */
function awaitsWatchdog({ world }: Fork, machine: string): boolean {
  const { power, sbd } = entryOf(world.machines, machine) ?? {};
  return power === 'paused' && Boolean(sbd && !sbd.withoutWatchdog);
}

/** Ends a fault, waits for the nodes, and clears the failures that it has left on record. */
export async function recoverFrom({ machines, undo }: DerivedFault, copy: Copy): Promise<Failure | null> {
  const { fork } = copy;
  for (const machine of machines)
    if (awaitsWatchdog(fork, machine)) fork.inject({ kind: 'power', machine, action: 'off' });

  fork.inject({ kind: 'heal' });
  fork.dead.length = 0;
  restoreOutlets(fork);
  for (const machine of machines) {
    const power = entryOf(fork.world.machines, machine)?.power;
    if (power === 'off') fork.inject({ kind: 'power', machine, action: 'on' });
    else if (power === 'paused') fork.inject({ kind: 'power', machine, action: 'thaw' });
    else if (power !== 'running') fork.inject({ kind: 'power', machine, action: 'reset' });
  }
  const refusal = undo && (await copy.type(machines[0] as string, undo));
  if (refusal) return { reason: refusal };

  const failure = await awaitRecovery(copy, { mayReset: true });
  const failed = machinesOf(fork.baseline.topology, fork.world).find((node) =>
    fork.expected.some((service) => failedOn(node, service)),
  );
  if (failure || !failed) return failure;
  await copy.type(failed.name, 'crm_resource --cleanup');
  return awaitRecovery(copy);
}
