/**
 * VRRP's state machine (RFC 3768 and 5798), with sync groups. An advertisement that every receiver accepts is not
 * repeated, and the backups keep no timer. `resumeTimers` restores both, in phase, when the world changes.
 */
import { cancelEvent, isPending } from '../../kernel/events';
import { parseIpv4 } from '../../network/addresses';
import { isLost } from '../../network/weak-links';
import type { VrrpInstance, VrrpState } from '../../world/keepalived';
import { claimAddresses, releaseAddresses, sendGratuitousArp, updateDropRules } from './addresses';
import { isSendingBlocked, lossBetween, mismatchOf, receiversOf, sourceOf } from './adverts';
import { type Router, requestReview, say, sayDetail, setTimer, sinceTick, timerKey } from './router';
import { notify } from './scripts';

const GARP_DELAY_MS = 5000;

/** The backup with the highest priority waits least. */
const skewOf = ({ priority, config, intervalMs }: VrrpInstance) =>
  Math.round(((256 - priority) / 256) * (config.version === 2 ? 1000 : intervalMs));
const masterDownInterval = (instance: VrrpInstance) => 3 * instance.intervalMs + skewOf(instance);

const groupOf = ({ daemon }: Router, { name }: VrrpInstance) =>
  daemon.groups.find(({ members }) => members.includes(name));

/** The instances that change state together with this one, itself included. */
export function syncedWith(router: Router, instance: VrrpInstance): VrrpInstance[] {
  const members = groupOf(router, instance)?.members ?? [instance.name];
  return router.daemon.instances.filter(({ name }) => members.includes(name));
}

/** Changes the state of an instance and its sync group. `message` replaces the usual log line; null omits it. */
export function enter(
  router: Router,
  instance: VrrpInstance,
  state: VrrpState,
  message: string | null = `Entering ${state} STATE`,
): void {
  const { world } = router;
  const { name, state: before } = instance;
  if (message !== null) say(router, `(${name}) ${message}`);
  for (const type of ['vrrp.advert', 'vrrp.master-down', 'vrrp.garp']) cancelEvent(world, timerKey(router, type, name));
  if (before === 'MASTER' && state === 'FAULT') resign(router, instance);
  else if (before === 'MASTER') releaseAddresses(router, instance);
  instance.state = state;
  instance.advertAt = world.now;
  instance.intervalMs = instance.config.intervalMs;
  delete instance.awaitsGroup;
  delete instance.preemptAt;
  if (state === 'BACKUP') setTimer(router, 'vrrp.master-down', name, masterDownInterval(instance));
  if (state === 'MASTER') {
    instance.hasAdvertised = true;
    claimAddresses(router, instance);
    setTimer(router, 'vrrp.advert', name, 0);
    setTimer(router, 'vrrp.garp', name, GARP_DELAY_MS);
  }
  updateDropRules(router);
  notify(router, instance.config.notify, ['INSTANCE', name, state, instance.priority]);
  requestReview(world);
  const group = groupOf(router, instance);
  if (!group || group.state === state) return;
  group.state = state;
  if (before !== 'INIT') say(router, `VRRP_Group(${group.name}) Syncing instances to ${state} state`);
  for (const other of syncedWith(router, instance)) if (other.state !== state) enter(router, other, state, message);
  notify(router, group.notify, ['GROUP', group.name, state, 0]);
}

/** A master that gives up advertises priority 0, so that a backup takes over without waiting three intervals. */
export function resign(router: Router, master: VrrpInstance): void {
  sayDetail(router, `(${master.name}) sent 0 priority`);
  for (const [peer, instance] of receiversOf(router, master.config)) {
    const mismatch = mismatchOf(instance.config, master.config);
    if (mismatch !== null) say(peer, `(${instance.name}) ${mismatch}`);
    else if (instance.state === 'BACKUP') {
      sayDetail(peer, `(${instance.name}) Backup received priority 0 advertisement`);
      setTimer(peer, 'vrrp.master-down', instance.name, skewOf(instance));
    }
  }
  releaseAddresses(router, master);
}

export function masterDown(router: Router, instance: VrrpInstance): void {
  sayDetail(router, `(${instance.name}) Receive advertisement timeout`);
  instance.awaitsGroup = true;
  if (syncedWith(router, instance).every(({ awaitsGroup }) => awaitsGroup)) enter(router, instance, 'MASTER');
}

export function advertise(router: Router, master: VrrpInstance): void {
  const source = sourceOf(router, master.config);
  let isSettled = !isSendingBlocked(router, master.config);
  if (!isSettled) say(router, `(${master.name}): send advert error 1 (Operation not permitted)`);
  keepPhase(router, master, master.config.intervalMs);
  for (const [peer, instance] of receiversOf(router, master.config)) {
    const loss = lossBetween(router, master.config, peer);
    isSettled &&= loss === 0 && follows(instance, master);
    if (isLost(router.world, loss)) continue;

    const mismatch = mismatchOf(instance.config, master.config);
    if (mismatch !== null) say(peer, `(${instance.name}) ${mismatch}`);
    else if (instance.state === 'MASTER') receiveAsMaster(peer, instance, master.priority, source);
    else receiveAsBackup(peer, instance, master, source);

    // The next advertisements may be lost, so the backup needs its timer.
    if (loss > 0 && follows(instance, master))
      setTimer(peer, 'vrrp.master-down', instance.name, masterDownInterval(instance));
  }
  if (!isSettled) setTimer(router, 'vrrp.advert', master.name, master.intervalMs);
}

function keepPhase({ world }: Router, instance: VrrpInstance, intervalMs: number): void {
  instance.intervalMs = intervalMs;
  if (sinceTick(world, instance.advertAt, intervalMs) !== 0) instance.advertAt = world.now;
}

/** Whether an instance stays a backup for as long as it hears this master. */
const follows = ({ state, config, priority }: VrrpInstance, master: VrrpInstance) =>
  state === 'BACKUP' && (!config.preempts || master.priority >= priority) && mismatchOf(config, master.config) === null;

function receiveAsBackup(router: Router, instance: VrrpInstance, master: VrrpInstance, source: string): void {
  const { world } = router;
  const { name, config } = instance;
  if (follows(instance, master)) {
    delete instance.preemptAt;
    cancelEvent(world, timerKey(router, 'vrrp.master-down', name));
  } else {
    instance.preemptAt ??= world.now + config.preemptDelayMs;
    if (world.now >= instance.preemptAt) {
      say(router, `(${name}) received lower priority (${master.priority}) advert from ${source} - discarding`);
      return;
    }
    setTimer(router, 'vrrp.master-down', name, masterDownInterval(instance));
  }
  delete instance.awaitsGroup;
  keepPhase(router, instance, master.intervalMs);
}

function receiveAsMaster(router: Router, instance: VrrpInstance, priority: number, source: string): void {
  const { name, priority: ours } = instance;
  const lead = priority - ours || (parseIpv4(source) ?? 0) - (parseIpv4(sourceOf(router, instance.config)) ?? 0);
  if (lead > 0) {
    const reason =
      priority > ours
        ? `higher priority ${priority}, ours ${ours}`
        : `same priority ${ours} but higher IP address than ours`;
    say(router, `(${name}) Master received advert from ${source} with ${reason}`);
    enter(router, instance, 'BACKUP');
  } else if (lead < 0) {
    say(
      router,
      `(${name}) Received advert from ${source} with lower priority ${priority}, ours ${ours}, forcing new election`,
    );
    sendGratuitousArp(router, instance);
    setTimer(router, 'vrrp.advert', name, 1);
  }
}

/** Has each master advertise again, and starts the timer of each backup that no longer hears a master to follow. */
export function resumeTimers(routers: readonly Router[]): void {
  const inState = (wanted: VrrpState) =>
    routers.flatMap((router) =>
      router.daemon.instances.filter(({ state }) => state === wanted).map((instance) => ({ router, instance })),
    );
  const resume = (
    router: Router,
    type: 'vrrp.advert' | 'vrrp.master-down',
    { name, advertAt, intervalMs }: VrrpInstance,
    period: number,
  ) => {
    if (!isPending(router.world, timerKey(router, type, name)))
      setTimer(router, type, name, period - sinceTick(router.world, advertAt, intervalMs));
  };
  const followers = new Set<VrrpInstance>();
  for (const { router, instance } of inState('MASTER')) {
    resume(router, 'vrrp.advert', instance, instance.intervalMs);
    for (const [peer, backup] of receiversOf(router, instance.config))
      if (follows(backup, instance) && lossBetween(router, instance.config, peer) === 0) followers.add(backup);
  }
  for (const { router, instance } of inState('BACKUP'))
    if (!followers.has(instance) && !instance.awaitsGroup)
      resume(router, 'vrrp.master-down', instance, masterDownInterval(instance));
}
