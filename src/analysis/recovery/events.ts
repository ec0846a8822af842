/** What each type of event means for a recovery. The compiler demands an entry for every type in `EventMap`. */
import type { EventMap, EventType } from '../../kernel/events';
import { entryOf } from '../../kernel/records';
import type { PendingEvent } from '../../world/event';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { extraTimer, inCib, orToken, type Timer, timer, token, trackedScript } from './timers';

/**
 * - `routine`: an idle cluster has it too, so nothing waits for it.
 * - `step`: a recovery waits for it, but no setting puts it beyond a trial's end, or it only repeats an attempt.
 * - a `Timer`: a recovery waits for it, for as long as a setting says.
 */
type Role = 'routine' | 'step' | Timer;

type Roles = {
  readonly [Type in Exclude<EventType, `test.${string}`>]:
    | Role
    | ((payload: EventMap[Type], machine: Machine | undefined) => Role);
};

const ROLES: Roles = {
  'attrd.write': timer('controller', inCib('dampen')),
  'bond.link-down': extraTimer('network', 'downdelay'),
  'booth.packet': 'routine',
  'booth.timer': 'routine',
  'cache.due': 'routine',
  'chronyd.select': 'routine',
  'connectivity.changed': 'step',
  'corosync.announce': 'step',
  'corosync.broadcast': 'step',
  'corosync.commit': 'step',
  'corosync.consensus': timer('membership', orToken('consensus')),
  'corosync.device-silent': timer('quorum', 'quorum.device.timeout'),
  'corosync.exit': 'step',
  'corosync.last-man': timer('quorum', 'last_man_standing_window'),
  'corosync.links': extraTimer('membership', orToken('knet_ping_timeout')),
  'corosync.merge-detect': 'step',
  'corosync.message': 'step',
  'corosync.outdated': 'step',
  'corosync.pmtud': 'routine',
  'corosync.rejected': 'step',
  'corosync.repeat-join': 'step',
  'corosync.rotation': 'routine',
  'corosync.start': 'step',
  'corosync.synchronized': timer('membership', 'quorum.device.sync_timeout'),
  'corosync.token': ({ stage }) => (stage === 'warning' ? 'step' : timer('membership', token)),
  'corosync.watch': 'step',
  'cron.wake': 'routine',
  'dlm.fence': 'step',
  'dlm.orphaned': 'step',
  'domain.ended': 'step',
  'drbd.dialled': 'step',
  'drbd.progress': 'step',
  'drbd.silence': timer('drbd', 'ping-int, ping-timeout'),
  'fault.turn': 'step',
  'fencer.agent': timer('fencing', inCib('delay', 'power_wait', 'pcmk_reboot_timeout', 'stonith-timeout')),
  'fencer.begin': timer('fencing', inCib('pcmk_delay_base', 'pcmk_delay_max', 'priority-fencing-delay')),
  'fencer.history': 'routine',
  'fencer.message': 'step',
  'fencer.notice': 'step',
  'fencer.timeout': ({ of }) => (of === 'watchdog' ? timer('fencing', inCib('stonith-watchdog-timeout')) : 'step'),
  'fencer.waited': 'step',
  'firewall.expired': extraTimer('network', 'firewall-cmd --timeout'),
  'guest.migration': 'step',
  'guest.step': 'step',
  'haproxy.check': 'routine',
  'httpd.end': 'step',
  'iscsi.changed': 'step',
  'iscsi.forked': 'step',
  'iscsi.review': 'step',
  'iscsi.timer': ({ timer: name }) =>
    name === 'login' ? 'step' : extraTimer('storage', name === 'ping' ? 'noop_out_timeout' : 'replacement_timeout'),
  'journal.due': 'routine',
  'kdump.announce': 'step',
  'kdump.saved': 'step',
  'kernel.told': 'step',
  'lab.deadline': 'step',
  'libvirt.started': 'step',
  'lvm.copied': 'step',
  'machine.boot': 'step',
  'machine.halted': 'step',
  'machine.load': 'routine',
  'machine.loaded': 'step',
  'machine.shutdown.check': 'routine',
  'machine.shutdown.due': extraTimer('unit', 'shutdown'),
  'mount.emergency': 'step',
  'mount.timeout': extraTimer('storage', 'x-systemd.device-timeout'),
  'multipath.retries-over': 'routine',
  'network.dhcp': 'step',
  'network.renew': 'routine',
  'nfs.grace': extraTimer('storage', 'grace-time'),
  'nfs.lease': extraTimer('storage', 'lease-time'),
  'pacemaker.action-timer': 'routine',
  'pacemaker.alert-timeout': 'step',
  'pacemaker.attribute-changed': 'step',
  'pacemaker.cib-changed': 'step',
  'pacemaker.cib-store': 'step',
  'pacemaker.dc-timeout': timer('controller', inCib('dc-deadtime')),
  'pacemaker.dispatch': 'step',
  'pacemaker.election': 'step',
  'pacemaker.join': 'step',
  'pacemaker.operation': ({ callId }, machine) =>
    machine?.pacemaker?.executor.running.some((each) => each.callId === callId && each.repeated) ? 'routine' : 'step',
  'pacemaker.recheck': 'routine',
  'pacemaker.reconnect': 'routine',
  'pacemaker.recurring': 'routine',
  'pacemaker.remote-silence': timer('membership'),
  'pacemaker.result': 'step',
  'pacemaker.ruler': 'step',
  'pacemaker.scheduler': timer('controller', inCib('transition-delay')),
  'pacemaker.stalled-join': 'step',
  'pacemaker.start-delay': 'step',
  'pacemaker.startup': 'step',
  'pacemaker.stop': 'step',
  'pacemakerd.liveness': 'step',
  'postfix.deliver': 'step',
  'postgres.wake': 'step',
  'qdevice.closed': 'step',
  'qdevice.connect': 'step',
  'qdevice.heuristics': 'routine',
  'qdevice.poll': 'step',
  'qdevice.silent': timer('quorum', 'quorum.device.timeout'),
  'qdevice.vote': 'step',
  'qnetd.decide': timer('quorum'),
  'qnetd.silent': timer('quorum', 'quorum.device.timeout'),
  'remoted.exit': 'step',
  'sbd.delayed': 'routine',
  'sbd.loop': 'routine',
  'stockd.step': 'step',
  'systemd.dispatch': 'step',
  'udev.added': 'step',
  'unit.down': 'step',
  'unit.elapse': 'routine',
  'unit.exit': 'step',
  'unit.process.exit': 'step',
  'unit.ready': 'step',
  'unit.restart': ({ unit }) => extraTimer('unit', `RestartSec (${unit})`),
  'unit.stopped': 'step',
  'unit.timeout': ({ unit }) => extraTimer('unit', `TimeoutSec, RuntimeMaxSec (${unit})`),
  'vrrp.advert': 'step',
  'vrrp.garp': 'step',
  'vrrp.master-down': timer('vrrp', 'advert_int, preempt_delay'),
  'vrrp.review': 'step',
  'vrrp.script': ({ script }, machine) => trackedScript(script, machine),
  'vrrp.script-timeout': 'step',
  'watchdog.expired': (_, machine) =>
    machine?.sbd?.starvingSince === undefined ? 'step' : extraTimer('fencing', 'SBD_WATCHDOG_TIMEOUT'),
};

export function roleOf(world: World, { type, payload }: PendingEvent): Role {
  const role = entryOf(ROLES as Record<string, Role | ((payload: never, machine?: Machine) => Role)>, type) ?? 'step';
  if (typeof role !== 'function') return role;
  return role(payload as never, entryOf(world.machines, (payload as { machine: string }).machine));
}

export const isAwaited = (world: World, event: PendingEvent): boolean => roleOf(world, event) !== 'routine';
