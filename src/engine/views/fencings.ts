/**
 * Compares each fencing with what happened to the machines' power. A fence agent is an ordinary program, so the history
 * doesn't link it to the power that it cuts: the two are matched by time.
 */
import type { HistoryEntry } from '../../world/history';

export interface Fencing {
  readonly request: HistoryEntry;
  /** The machine that the cluster meant to fence. */
  readonly target: string;
  /** The `pacemaker.fenced` entry, or the one with which the requesting machine went down. Null while it lasts. */
  readonly end: HistoryEntry | null;
  /** The `power.off` entry of the machine that it hit, which need not be its target. */
  readonly hit: HistoryEntry | null;
}

/** A command that is on its way to the device takes effect although its sender has gone down. */
const IN_FLIGHT_MS = 1000;

export const isDown = ({ kind }: HistoryEntry): boolean => kind === 'power.off' || kind === 'power.crash';

const isPowerCut = ({ kind, facts }: HistoryEntry) =>
  kind === 'power.off' && (facts.how === 'plug' || facts.how === 'reset');

function ends(request: HistoryEntry, entry: HistoryEntry): boolean {
  if (entry.id < request.id || entry.machine !== request.machine) return false;
  if (entry.kind !== 'pacemaker.fenced') return isDown(entry) || entry.kind === 'pacemaker.stopped';
  return entry.facts.node === request.facts.node && entry.facts.action === request.facts.action;
}

/** All fencings of a history, oldest first. `machineOf` gives the machine of a node name. */
export function fencingsOf(history: readonly HistoryEntry[], machineOf: (node: string) => string): Fencing[] {
  const requests = history.filter(({ kind, facts }) => kind === 'pacemaker.fencing' && facts.action !== 'on');
  if (requests.length === 0) return [];
  const entries = history.filter(({ kind }) => /^(power\.|pacemaker\.(fenced|stopped))/.test(kind));
  const fencings = requests.map((request) => {
    const end = entries.find((entry) => ends(request, entry)) ?? null;
    const until = end ? end.time + (isDown(end) ? IN_FLIGHT_MS : 0) : Number.POSITIVE_INFINITY;
    const cuts = entries.filter((entry) => isPowerCut(entry) && entry.id > request.id && entry.time <= until);
    const target = machineOf(String(request.facts.node));
    return { request, target, end, cuts, hit: cuts.findLast(({ machine }) => machine === target) ?? null };
  });
  return fencings.map(({ cuts, ...fencing }) => {
    const { request, target, end, hit } = fencing;
    if (hit || !end?.facts.ok) return fencing;
    const wasSwitchedOn = (machine: string | null) =>
      entries.some((on) => on.kind === 'power.on' && on.machine === machine && on.id > request.id && on.id < end.id);
    // A reboot that has switched a dead target on has found the right machine.
    if (wasSwitchedOn(target)) return fencing;
    const fits = (cut: HistoryEntry) =>
      request.facts.action === 'off' || cut.facts.how === 'reset' || wasSwitchedOn(cut.machine);
    return { ...fencing, hit: cuts.findLast((cut) => fits(cut) && !fencings.some((each) => each.hit === cut)) ?? null };
  });
}
