import { matchesKind } from '../kernel/history-kinds';
import { entryOf, setEntry } from '../kernel/records';
import { type FencingAction, HUMAN } from '../world/fencing';
import type { HistoryEntry } from '../world/history';
import type { Machine } from '../world/machine';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { deviceOf, hasMissed, victimOf } from './fence-effect';
import { type Fencing, fencingsOf, strugglesOfFenced } from './fencings';
import type { FenceReason, FenceView } from './machine-details';

/** The scheduler's wordings, as in "Cluster node node1 will be fenced: peer is no longer part of the cluster". */
const REASONS: readonly (readonly [RegExp, FenceReason])[] = [
  [/^(\S+) failed there/, 'failure'],
  [/has not been seen/, 'unseen'],
  [/process is no longer available|membership criteria/, 'controller'],
  [/termination was requested/, 'request'],
  [/does not have quorum/, 'quorum'],
  [/ticket was lost/, 'ticket'],
  [/no longer part|unexpectedly down|thought to be active|connection/, 'lost'],
];

/** The machine that a cluster knows by this node name. */
export function machineNamed(world: World, node: string): string {
  const machines = Object.values(world.machines);
  const short = (name: string) => name.replace(/\..*/, '');
  const isConnectedAs = ({ name }: Machine) =>
    machines.some(({ pacemaker }) => entryOf(pacemaker?.connections, node)?.machine === name);
  const found =
    machines.find((machine) => machine.pacemaker?.nodeName === node || isConnectedAs(machine)) ??
    machines.find(({ hostname }) => short(hostname) === short(node)) ??
    machines.find(({ network }) => network.nics.some((nic) => nic.addresses.some(({ address }) => address === node)));
  return found?.name ?? short(node);
}

/** Cached, because the log that gives the reason is trimmed as it grows. */
const reasons = new WeakMap<HistoryEntry, Pick<FenceView, 'reason' | 'resource'>>();

function reasonFor(world: World, request: HistoryEntry): Pick<FenceView, 'reason' | 'resource'> {
  const { node, client, origin } = request.facts;
  if (String(client).startsWith('stonith_admin')) return { reason: 'request' };
  if (!String(client).includes('controld')) return { reason: null };
  const known = reasons.get(request);
  if (known) return known;
  const lead = ` node ${node} will be fenced: `;
  const line = entryOf(world.machines, machineNamed(world, String(origin)))?.log.findLast(
    ({ time, message }) => time <= request.time && message.includes(lead),
  );
  const text = line?.message.split(lead)[1] ?? '';
  const [pattern, reason = null] = REASONS.find(([each]) => each.test(text)) ?? [];
  const resource = pattern?.exec(text)?.[1];
  const found = { reason, ...(resource && { resource }) };
  reasons.set(request, found);
  return found;
}

/** Whether an entry shows that a node is part of a working cluster again. */
export function isRejoin({ kind, machine, facts }: HistoryEntry, node: string, target: string): boolean {
  // A node that is still cut off joins only itself.
  if (kind === 'pacemaker.joined') return facts.node !== facts.dc && (facts.node === node || facts.dc === node);
  if (kind === 'quorum.gained') return machine === target;
  // A remote node rejoins when its connection resource starts.
  return kind === 'resource.started' && facts.resource === node;
}

/** The machine that `leader` has asked to fence a node, or `leader` itself until it has chosen one. */
function executorOf(world: World, leader: string, node: string): string {
  const requests = entryOf(world.machines, leader)?.pacemaker?.fencer?.requests;
  const state = requests?.find(({ target }) => target === node)?.state;
  return state?.kind === 'executing' ? state.machine : leader;
}

/** Who carried a fencing out, with what, and what really came of it. */
export function effectOf(world: World, fencing: Fencing) {
  const { request, end } = fencing;
  const by = end?.facts.by
    ? machineNamed(world, String(end.facts.by))
    : executorOf(world, request.machine ?? '', String(request.facts.node));
  const device = deviceOf(world, fencing, by);

  return { by, device, victim: victimOf(fencing, device), hasMissed: hasMissed(world, fencing, device) };
}

/** A confirmation by hand is mistaken if the machine has been running ever since its fencing was requested. */
function confirmation(world: World, target: string, since: Millis): Pick<FenceView, 'isConfirmed' | 'hasMissed'> {
  const keptRunning =
    entryOf(world.machines, target)?.power === 'running' &&
    !world.history.some(
      ({ kind, machine, time }) => machine === target && time >= since && matchesKind(kind, ['power.*']),
    );
  return { isConfirmed: true, ...(keptRunning && { hasMissed: true }) };
}

/** The fenced nodes that have not rejoined, and those being fenced, by machine. */
export function fencesOf(world: World): Record<string, FenceView> {
  const { history } = world;
  const requests = new Map<string, HistoryEntry>();
  const latest = new Map<string, number>();
  const struggles = strugglesOfFenced(history, (node) => machineNamed(world, node));
  for (const [at, entry] of history.entries()) {
    if (struggles.has(entry)) continue;
    if ((entry.kind !== 'pacemaker.fencing' && entry.kind !== 'pacemaker.fenced') || entry.facts.action === 'on')
      continue;
    if (entry.kind === 'pacemaker.fencing') requests.set(String(entry.facts.node), entry);
    latest.set(String(entry.facts.node), at);
  }
  const fences: Record<string, FenceView> = {};
  for (const [node, at] of latest) {
    const { kind, machine, facts, time } = history[at] as HistoryEntry;
    const target = machineNamed(world, node);
    if (history.slice(at).some((entry) => isRejoin(entry, node, target))) continue;
    const state = kind === 'pacemaker.fencing' ? 'pending' : facts.ok ? 'done' : 'failed';
    // The loser of a fence race takes its own request with it, and a confirmation by hand ends a failed one.
    const record = entryOf(world.machines, machine ?? '')?.pacemaker?.fencing.findLast((each) => each.target === node);
    if (state !== 'done' && !record) continue;
    const request = requests.get(node);
    const by = facts.by ? machineNamed(world, String(facts.by)) : executorOf(world, machine ?? '', node);
    const fencing = fencingsOf(history, (name) => machineNamed(world, name)).find(({ end }) => end === history[at]);
    setEntry(fences, target, {
      state: record?.state === 'success' ? 'done' : state,
      action: facts.action as FencingAction,
      by,
      time,
      ...(fencing && effectOf(world, fencing).hasMissed && { hasMissed: true }),
      ...(record?.delegate === HUMAN && confirmation(world, target, request?.time ?? time)),
      ...(request ? reasonFor(world, request) : { reason: null }),
    });
  }
  return fences;
}
