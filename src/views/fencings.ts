/** Compares each fencing with what its agent did to the machines' power. */
import { matchesKind } from '../kernel/history-kinds';
import type { HistoryEntry } from '../world/history';

export interface Fencing {
  readonly request: HistoryEntry;
  /** The machine that the cluster meant to fence. */
  readonly target: string;
  /** The `pacemaker.fenced` entry, or the one with which the requesting machine went down. Null while it lasts. */
  readonly end: HistoryEntry | null;
  /** The `power.off` entry of the machine that it hit, which need not be its target. */
  readonly hit: HistoryEntry | null;
}

export const isDown = ({ kind }: HistoryEntry): boolean => kind === 'power.off' || kind === 'power.crash';

/** The causes of the entry at an index, back to the first that lies before its own instant. */
function directCauses(history: readonly HistoryEntry[], index: number): (number | null)[] {
  const { time, cause } = history[index] as HistoryEntry;
  const causes = [cause];
  for (let at = index - 1; history[at]?.time === time; at--) {
    const entry = history[at] as HistoryEntry;
    if (entry.id === causes.at(-1)) causes.push(entry.cause);
  }
  return causes;
}

/** Whether an entry is the result of a request, or the end of the fencer that leads it. */
export function endsFencing(request: HistoryEntry, entry: HistoryEntry): boolean {
  if (entry.id < request.id || entry.machine !== request.machine) return false;
  if (entry.kind !== 'pacemaker.fenced') return isDown(entry) || entry.kind === 'pacemaker.stopped';
  return entry.facts.node === request.facts.node && entry.facts.action === request.facts.action;
}

/**
 * The failures of a node that was fenced and left running, and its attempts to fence itself for them, as after a stop
 * that hangs on the lost disk. Nobody waits for those, and they don't undo the fencing.
 */
export function strugglesOfFenced(
  history: readonly HistoryEntry[],
  machineOf: (node: string) => string,
): Set<HistoryEntry> {
  const states = new Map<string | null, 'requested' | 'fenced'>();
  const struggles = new Set<HistoryEntry>();
  for (const entry of history) {
    const { kind, machine, facts } = entry;
    const isFenced = states.get(machine) === 'fenced';
    if (kind.startsWith('power.') || kind === 'quorum.gained') states.delete(machine);
    if (kind === 'resource.failed' && isFenced) struggles.add(entry);
    if (kind !== 'pacemaker.fencing' && kind !== 'pacemaker.fenced') continue;

    const target = machineOf(String(facts.node));
    if (facts.action === 'on') states.delete(target);
    else if (machine === target && isFenced) struggles.add(entry);
    else if (machine === target) continue;
    else if (!states.has(target) && kind === 'pacemaker.fencing') states.set(target, 'requested');
    else if (states.has(target) && facts.ok) states.set(target, 'fenced');
  }
  return struggles;
}

/** All fencings of a history, oldest first. `machineOf` gives the machine of a node name. */
export function fencingsOf(history: readonly HistoryEntry[], machineOf: (node: string) => string): Fencing[] {
  const all = history.filter(({ kind, facts }) => kind === 'pacemaker.fencing' && facts.action !== 'on');
  if (all.length === 0) return [];
  const struggles = strugglesOfFenced(history, machineOf);
  const requests = all.filter((request) => !struggles.has(request));
  const entries = history.filter(({ kind }) => matchesKind(kind, ['pacemaker.fenced', 'pacemaker.stopped', 'power.*']));
  const cuts = entries
    .filter(({ kind }) => kind === 'power.off')
    .map((cut) => ({ cut, causes: directCauses(history, history.indexOf(cut)) }));
  return requests.map((request) => {
    const end = entries.find((entry) => endsFencing(request, entry)) ?? null;
    const target = machineOf(String(request.facts.node));
    const own = cuts.flatMap(({ cut, causes }) => (causes.includes(request.id) ? cut : []));
    return { request, target, end, hit: own.findLast(({ machine }) => machine === target) ?? own.at(-1) ?? null };
  });
}
