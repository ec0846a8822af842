import { matchesKind } from '../../../kernel/history-kinds';
import { entryOf } from '../../../kernel/records';
import type { Bar, MachineBar } from '../../../views/account/lanes/lane-view';
import { machineBars } from '../../../views/account/lanes/machine-lane';
import { SAME_FENCING_MS } from '../../../views/account/signs';
import type { HistoryEntry } from '../../../world/history';
import type { Millis } from '../../../world/time';
import type { Range } from './axis';

/** The marker type of an event. Each has its own shape and colour. */
export type MarkType =
  | 'danger'
  | 'fence'
  | 'fault'
  | 'failed'
  | 'token'
  | 'promoted'
  | 'started'
  | 'ticket'
  | 'stopped'
  | 'members'
  | 'unfence'
  | 'command';

export interface Mark {
  readonly entry: HistoryEntry;
  readonly type: MarkType;
}

export interface Lane {
  readonly machine: string;
  readonly bars: readonly Bar[];
  /** The periods in which the machine was the DC. */
  readonly dc: readonly Range[];
  /** The periods in which it took part in a safety violation, such as a split brain. */
  readonly dangers: readonly Range[];
  readonly marks: readonly Mark[];
}

const MARK_TYPES: Readonly<Record<string, MarkType>> = {
  'command.typed': 'command',
  'pacemaker.fencing': 'fence',
  'pacemaker.fenced': 'fence',
  'fault.injected': 'fault',
  'fault.process': 'fault',
  'fault.disk': 'fault',
  'fault.cord': 'fault',
  'fault.fence': 'fault',
  'fault.load': 'fault',
  'power.off': 'fault',
  'power.crash': 'fault',
  'power.paused': 'fault',
  'token.lost': 'token',
  'ticket.granted': 'ticket',
  'ticket.revoked': 'ticket',
  'ticket.expired': 'ticket',
  'membership.formed': 'members',
  'quorum.lost': 'members',
  'danger.two-partitions': 'danger',
  'danger.ticket-twice': 'danger',
  'danger.active-twice': 'danger',
  'danger.mounted-twice': 'danger',
  'link.unplugged': 'fault',
  'resource.started': 'started',
  'resource.migrated': 'started',
  'resource.stopped': 'stopped',
  'resource.demoted': 'stopped',
  'resource.failed': 'failed',
  'resource.promoted': 'promoted',
  'unit.failed': 'failed',
};

/** A node that joins another DC is no longer the DC itself. */
const endsDcRole = ({ kind, facts }: HistoryEntry) =>
  matchesKind(kind, ['corosync.ended', 'pacemaker.stopped', 'power.crash', 'power.off']) ||
  (kind === 'pacemaker.joined' && facts.dc !== facts.node);

function dcPeriodsOf(machine: string, history: readonly HistoryEntry[], end: Millis): Range[] {
  const periods: Range[] = [];
  let from: Millis | null = null;

  for (const entry of history) {
    if (entry.machine !== machine) continue;
    if (entry.kind === 'pacemaker.dc') from ??= entry.time;
    if (from === null || !endsDcRole(entry)) continue;

    periods.push({ from, to: entry.time });
    from = null;
  }

  return from === null ? periods : [...periods, { from, to: end }];
}

/** Pacemaker's default stonith-timeout. */
const FENCING_MS_MAX = 60_000;

/** The machine that an entry is about. For operations and fencing, that is not the machine that recorded it. */
function machineOf({ kind, machine, facts }: HistoryEntry, machineOfNode: ReadonlyMap<unknown, string | null>) {
  if (!matchesKind(kind, ['pacemaker.fenced', 'pacemaker.fencing', 'resource.*'])) return machine;
  return machineOfNode.get(facts.node) ?? String(facts.node ?? machine).replace(/\..*/, '');
}

function typeOf({ kind, facts }: HistoryEntry): MarkType | undefined {
  const type = entryOf(MARK_TYPES, kind);
  if (kind === 'power.off' && facts.how !== undefined && facts.how !== 'plug' && facts.how !== 'reset')
    return 'stopped';
  if (facts.insteadOf !== undefined) return 'fence';
  if (type !== 'fence') return type;
  if (facts.ok === false || facts.hit !== undefined) return 'failed';
  if (facts.action !== 'on') return 'fence';
  return kind === 'pacemaker.fenced' ? 'unfence' : undefined;
}

function addMark(marks: Mark[], entry: HistoryEntry): void {
  const type = typeOf(entry);
  if (!type) return;
  const last = marks.findLast((mark) => matchesKind(mark.entry.kind, ['pacemaker.fenced', 'pacemaker.fencing']))?.entry;
  if (
    (type === 'fence' || entry.facts.hit !== undefined) &&
    last?.kind === entry.kind &&
    entry.time - last.time < SAME_FENCING_MS
  )
    return;
  // The power cut that carries a fencing out is no fault.
  if (
    entry.kind === 'power.off' &&
    type !== 'fence' &&
    last?.kind === 'pacemaker.fencing' &&
    entry.time - last.time < FENCING_MS_MAX
  )
    return;
  marks.push({ entry, type });
}

/** The periods in which a machine took part in a safety violation. */
function dangersOf(machine: string, history: readonly HistoryEntry[], end: Millis): Range[] {
  return history
    .filter(
      ({ kind, facts }) =>
        matchesKind(kind, ['danger.*']) && Array.isArray(facts.machines) && facts.machines.includes(machine),
    )
    .map(({ id, time }) => {
      const over = history.find(({ kind, facts }) => kind === 'danger.over' && facts.since === id);
      return { from: time, to: over?.time ?? end };
    });
}

/** What lies after `since`. */
export const after = <T extends Range>(ranges: readonly T[], since: Millis): T[] =>
  ranges.filter(({ to }) => to > since).map((range) => ({ ...range, from: Math.max(range.from, since) }));

/**
 * Builds one lane per machine, starting at `since`. `quorate` names the machines that have quorum now, and `bars` are
 * those that the history lacks.
 */
export function lanesOf(
  machines: readonly string[],
  history: readonly HistoryEntry[],
  end: Millis,
  since = Number.NEGATIVE_INFINITY,
  quorate: readonly string[] = [],
  bars: readonly MachineBar[] = [],
): Lane[] {
  const marks = new Map(machines.map((machine) => [machine, [] as Mark[]]));
  const machineOfNode = new Map<unknown, string | null>();
  for (const entry of history) {
    if (entry.kind === 'pacemaker.joined') machineOfNode.set(entry.facts.node, entry.machine);
    const own = marks.get(machineOf(entry, machineOfNode) ?? '');
    if (own) addMark(own, entry);
  }

  return machines.map((machine) => ({
    machine,
    bars: after(machineBars(machine, { history, end, quorate, bars }), since),
    dc: after(dcPeriodsOf(machine, history, end), since),
    dangers: after(dangersOf(machine, history, end), since),
    marks: marks.get(machine)?.filter(({ entry }) => entry.time >= since) ?? [],
  }));
}
