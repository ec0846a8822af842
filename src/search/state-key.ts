/**
 * Says which states count as the same. A key has what decides a recovery: power, membership, roles, failures, the state
 * of storage, and roughly when each timer is due. It leaves out ids, counters, logs and the time of day.
 *
 * A key that is too coarse can hide a finding, but can't invent one: each finding is played again without merging.
 */
import { weakMemoize } from '../kernel/memoize';
import { recordsOf } from '../machine/process-records';
import type { Machine } from '../world/machine';
import type { ExecutorState, PacemakerState } from '../world/pacemaker';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import type { Element } from '../world/xml';
import { childNamed } from '../xml/walk';
import { isTimer } from './timers';

/** Two multiplicative hashes, joined to the 53 bits that a number can hold. */
function hash(text: string): number {
  let [low, high] = [1, 2];
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    low = Math.imul(low ^ code, 0x01000193);
    high = Math.imul((high ^ (high >>> 15)) + code, 0x2c1b3c6d);
  }
  return (high >>> 11) * 2 ** 32 + (low >>> 0);
}

/** The steps widen with the time: a second at first, 2 s at 10 s, and 10 s at a minute. */
const roughly = (ms: Millis): number => Math.round(6 * Math.log1p(Math.max(0, ms) / 5000));

/** Most parts of a world are shared with earlier ones, so each is described only once. */
const part = <T extends object>(describe: (value: T) => unknown) =>
  weakMemoize((value: T) => hash(String(describe(value))).toString(36));

/** Pacemaker 3 records when a node joined, and attributes when something failed. */
const timeless = (value = '') => (/^\d{10}$/.test(value) ? 'time' : value);

const STATUS_ATTRIBUTES = new Set(['uname', 'in_ccm', 'crmd', 'join', 'expected', 'name', 'value', 'granted']);

const statusKey: (element: Element) => string = part(({ name, attributes, children }: Element) => {
  if (name === 'lrm_resource') return [attributes.id, operationsKey(children)];
  const kept = Object.entries(attributes).filter(([key]) => STATUS_ATTRIBUTES.has(key));
  return [kept.map(([key, value]) => key + timeless(value)).sort(), children.map(statusKey).sort()];
});

/** A resource that was stopped is like one that a probe found stopped. */
const operationsKey = (operations: readonly Element[]) =>
  operations
    .flatMap(({ attributes: { id = '', operation, interval, 'rc-code': code } }) => {
      if (id.endsWith('_last_failure_0')) return `failed ${operation} ${code}`;
      if (interval !== '0') return [];
      return code === '7' || (operation === 'stop' && code === '0') ? 'stopped' : `${operation} ${code}`;
    })
    .sort();

/** Agents and fence handlers leave constraints and permanent attributes behind. */
const configurationKey: (element: Element) => string = part(({ attributes, children }: Element) => [
  attributes.id,
  timeless(attributes.value),
  children.map(configurationKey),
]);

const historyKey = part((history: ExecutorState['history']) =>
  Object.entries(history)
    .map(([id, { operations }]) => id + operationsKey(Object.values(operations)))
    .sort(),
);

const pacemakerKey = part(({ phase, cib, controller, executor, fencer, connections = {} }: PacemakerState) => {
  const [status, configuration] = ['status', 'configuration'].map((name) => cib && childNamed(cib, name));
  return [
    [phase, controller.state, controller.dc, controller.quorate, controller.wasQuorate, controller.fenced],
    Object.entries(controller.fencingFailures).filter(([, count]) => count > 0),
    [status && statusKey(status), configuration && configurationKey(configuration)],
    historyKey(executor.history),
    executor.running.flatMap(({ repeated, operationKey }) => (repeated ? [] : operationKey)),
    fencer?.requests.map(({ target, plan, attempts }) => [target, plan, attempts]),
    fencer?.runs.map(({ device, action, begun }) => [device, action, begun]),
    fencer?.outbox.map(({ message }) => message.kind),
    Object.values(connections).map(({ state }) => state),
  ];
});

const networkKey = part(({ nics, sockets }: Machine['network']) => [
  nics.map(({ addresses }) => addresses.map(({ address }) => address)),
  // RPC services draw their ports from above this.
  sockets.flatMap(({ port }) => (port < 32768 ? port : [])).sort(),
]);

const storageKey = ({ volumes = {}, drbd = {}, iscsi, dlm }: Machine) => [
  Object.entries(volumes).map(([device, { failure, waiting }]) => [device, failure, !!waiting]),
  Object.values(drbd).map(({ role, link, peer, sync, fencing, disk }) => [
    [role, !!link, peer?.role, peer?.disk, sync?.state, fencing],
    disk && [disk.meta.state, disk.meta.peerOutdated, disk.meta.outOfSync > 0, !!disk.meta.base],
  ]),
  iscsi?.sessions.map(({ state, silent }) => [state, silent]),
  Object.values(dlm?.daemon?.peers ?? {}).map(({ state, mergedAt }) => [state, !!mergedAt]),
  dlm?.lockspaces.map(({ members, failed }) => [members, failed]),
];

/** PostgreSQL's log positions only count up, so they are left out. */
const replicationKey = part((processes: Machine['processes']) =>
  recordsOf(processes)
    .flatMap(({ daemon }) => daemon?.replication ?? [])
    .map(({ isStandby, isPaused, receiver, senders, waiting }) => [
      [!!isStandby, !!isPaused, !!receiver, !!waiting?.length],
      senders?.map(({ name, isStreaming }) => [name, isStreaming]),
    ]),
);

const machineKey = part((machine: Machine) => {
  const { power, powerControl, shutdown, corosync, pacemaker, qdevice, qnetd, jobs } = machine;
  // States are compared only after the second action, when nothing can thaw a machine any more.
  if (power === 'paused') return [power, powerControl];
  const { totem, quorum } = corosync ?? {};
  return [
    [power, powerControl, shutdown, jobs.length, networkKey(machine.network)],
    [corosync?.phase, totem?.state, totem?.members, totem?.gather?.failed],
    [quorum?.quorate, quorum?.expectedVotes, quorum?.waiting],
    [qdevice?.link.state, qdevice?.castVote, qdevice?.stalled, qnetd && Object.values(qnetd.active)],
    pacemaker && pacemakerKey(pacemaker),
    storageKey(machine),
    replicationKey(machine.processes),
  ];
});

/** What counts up from a time instead of waiting for an event. */
function agesOf({ sbd, pacemaker }: Machine, now: Millis): number[] {
  const since = [
    ...(sbd ? [sbd.starvingSince, ...Object.values(sbd.troubled)] : []),
    ...(pacemaker?.executor.running ?? []).map(({ repeated, startedAt }) => (repeated ? null : startedAt)),
    ...(pacemaker?.fencer?.runs ?? []).map(({ startedAt }) => startedAt),
  ];
  return since.flatMap((time) => (time ? roughly(now - time) : []));
}

/** What a run knows beyond its world. */
interface Context {
  /** Machines that stay off, so that their links no longer matter. */
  readonly dead: readonly string[];
  /** The time of the next step, if one is left. */
  readonly due?: Millis;
  readonly facts: unknown;
}

/** In a longer wait, a monitor would have its turn. */
const IDLE_MAX_MS = 5000;

export function stateKey(world: World, { dead, due, facts }: Context): number {
  const { queue, faults, machines, watch } = world;
  const timers = queue.filter((event) => isTimer(world, event));
  // Times count from the end of the present wait, so it makes no difference how much of that is left.
  const now = Math.min(...[timers[0]?.time, due, world.now + IDLE_MAX_MS].flatMap((time) => time ?? []));
  const links = faults.filter(({ from, to }) => !dead.some((name) => name === from || name === to));
  return hash(
    [
      JSON.stringify([dead, facts, due && roughly(due - now)]),
      timers.map(({ type, machine, time }) => `${type}${machine}${roughly(time - now)}`).sort(),
      links.map(({ network, from, to }) => `${network}${from}${to}`).sort(),
      Object.entries(watch?.active ?? {}).sort(),
      Object.values(machines).map((machine) => [machineKey(machine), agesOf(machine, now)]),
    ].join('|'),
  );
}
