import { RESOURCE_KILLED } from '../../../analysis/judge/kills';
import { delayText, pendingText } from '../../../analysis/recovery/messages';
import { QUIET_MS, RECOVERY_MS, RecoveryWatch, type WatchedTrial } from '../../../analysis/recovery/watch';
import { record } from '../../../kernel/history';
import { entryOf } from '../../../kernel/records';
import { joined, type Translated } from '../../../text/translated';
import type { LabPromise } from '../../format/model';
import type { Failure } from '../failure';
import { assessServed, brokenAtRest, lostWrites, secondHolder, takenDown, unserved, wrongFencing } from './claims';
import type { Copy } from './copy';
import type { DerivedFault, SingleKind } from './faults';
import { inactiveMonitors } from './inactive-monitors';
import { MESSAGES } from './messages';
import { absentNodes, notRejoined } from './recovery';
import { servicesNamed } from './services';

/** After these, nobody expects the machine that was hit to stay up. */
const FATAL: readonly SingleKind[] = ['power-off', 'freeze', 'panic', 'reboot', 'corosync'];
/** The client goes on writing while the cluster has not yet dealt with the fault. */
const EARLY_WRITES = 2;

/** Returns the reason if the fault can't be caused. */
async function cause(fault: DerivedFault, copy: Copy): Promise<Translated | null> {
  const { injections, command, stops, machines } = fault;
  const machine = machines[0] as string;
  if (!copy.fork.inject(...injections)) return MESSAGES.impossible;
  if (stops)
    copy.fork.sandbox.runtime.transact((world) => record(world, RESOURCE_KILLED, machine, { resource: stops }));
  copy.fork.look();
  return command ? copy.type(machine, command) : null;
}

export function overdue(promise: LabPromise, { fork }: Copy, kind?: SingleKind): Failure | null {
  if (assessServed(promise, fork).overdue.length === 0) return null;
  const late = MESSAGES.overdue(promise.within);
  const outage = unserved(promise, fork);
  const failure = outage ? { ...outage, reason: joined(outage.reason, late) } : { reason: late };

  // A guest could have left this node without stopping.
  const ids = kind === 'standby' ? servicesNamed(fork.baseline, promise.served).map(({ id }) => id) : [];
  const guest = fork.baseline.observation.guests.find(({ service }) => ids.includes(service.id));
  return guest ? { ...failure, symptom: { kind: 'migration', resource: guest.resource } } : failure;
}

/** Causes one fault in a copy, and watches until the cluster is at rest. Null if the promise was kept. */
export async function playFault(
  promise: LabPromise,
  kind: SingleKind,
  fault: DerivedFault,
  copy: Copy,
): Promise<Failure | null> {
  const { fork } = copy;
  const write = () => promise.keepsWrites !== undefined && fork.write();
  const isLost = (name: string) =>
    kind === 'isolate' || (kind !== 'reboot' && entryOf(fork.world.machines, name)?.power !== 'running');
  const judgeAtRest = async () => {
    const [absent] = kind === 'reboot' ? absentNodes(fork) : [];
    if (absent) return notRejoined(absent.name);
    write();
    return (
      wrongFencing(promise, copy) ??
      (await brokenAtRest(promise, fork, fault.machines.filter(isLost))) ??
      lostWrites(promise, fork, kind === 'kill')
    );
  };

  // The author's commands may read what the fault makes the daemons log.
  if (promise.succeeds) fork.sandbox.runtime.transact((world) => delete world.discardsLogs);
  write();
  if (kind === 'power-off') fork.dead.push(...fault.machines);
  const refusal = await cause(fault, copy);
  if (refusal) return { reason: refusal, isUnjudged: true };

  const deadline = fork.world.now + promise.within * 1000;
  let judgedAt = fork.world.now;
  const monitors = fork.rareMonitors();
  const told = (failure: Failure, ...more: Translated[]) => ({
    ...failure,
    reason: joined(...(monitors.haveRun ? [MESSAGES.rareMonitors] : []), failure.reason, ...more),
  });
  const inactive = () => (monitors.haveRun ? [] : inactiveMonitors(fork.baseline.world, kind, fault, promise.within));
  /** An outage while the cluster waits is named with its timer. */
  const late = (failure: Failure, { delay }: RecoveryWatch) =>
    told(failure, ...(delay?.setting ? [delayText(delay)] : []), ...inactive());
  const breach = (watch: RecoveryWatch) => {
    const harm = secondHolder(promise, copy) ?? takenDown(promise, fork, FATAL.includes(kind) ? fault.machines : []);
    if (harm) return told(harm, ...inactive());
    const outage = overdue(promise, copy, kind);
    return outage && late(outage, watch);
  };

  let failure: Failure | null = null;
  const trial: WatchedTrial = {
    async assess(watch) {
      failure = breach(watch);
      if (failure) return 'failed';

      const { now } = fork.world;
      const isLast = now >= deadline + RECOVERY_MS;
      if (now < judgedAt + QUIET_MS || !(isLast || copy.isQuietFor(QUIET_MS))) return 'busy';
      // A takeover that is still to come may lose writes, or add a second holder.
      if (now < deadline && !promise.served && fork.assess().down.length > 0) return 'busy';

      judgedAt = now;
      const broken = await judgeAtRest();
      if (!broken) return 'ready';
      failure = late(broken, watch);
      return now < deadline ? 'busy' : 'failed';
    },
    staysQuietUntil: (time) => fork.staysQuietUntil(time),
    // The claims are always judged, even in a cluster that never gets quiet.
    isTimeUp: () => false,
  };

  let polls = 0;
  const advance = () => {
    if (polls++ < EARLY_WRITES) write();
    return copy.advance();
  };

  let end = await RecoveryWatch.from(fork.world, { allowedMs: promise.within * 1000 }).follow(advance, trial);
  // These come last, so that they never shorten an outage.
  while (end.verdict === 'at-rest' && monitors.run()) end = await end.watch.follow(advance, trial);
  if (end.verdict === 'failed') return failure;

  const pending = fork.assess({ watch: end.watch }).pending ?? monitors.pending;
  return pending ? told({ reason: pendingText(pending), isUnjudged: true }) : null;
}
