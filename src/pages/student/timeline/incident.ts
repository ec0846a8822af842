import { matchesKind } from '../../../kernel/history-kinds';
import { endsFencing } from '../../../views/fencings';
import type { HistoryEntry } from '../../../world/history';
import type { Millis } from '../../../world/time';
import type { Range } from './axis';

export type PhaseName =
  | 'token'
  | 'detection'
  | 'membership'
  | 'ticket'
  | 'fencing'
  | 'unfenced'
  | 'recovery'
  | 'stalled'
  | 'danger';

export interface Phase extends Range {
  readonly name: PhaseName;
  /** It has not ended by the end of the history. */
  readonly isOpen?: true;
}

/** A failure and the cluster's reaction to it. The phases follow each other without gaps. */
export interface Incident extends Range {
  /** Null if the history doesn't show what went wrong, as with a firewall rule. */
  readonly fault: HistoryEntry | null;
  readonly phases: readonly Phase[];
}

/** The longest wait for a monitor or a ticket's expiry that is still put down to an earlier fault. */
const DETECTION_MS = 900_000;
/** Corosync may lose the token this much later than the token timeout after the fault. */
const TOKEN_SLACK_MS = 3_000;
/** A step belongs to an incident if it begins within this time of the one before. An election takes up to 20 s. */
const FOLLOWS_MS = 30_000;
const SAME_MOMENT_MS = 1_000;

function isFault({ kind, facts }: HistoryEntry): boolean {
  if (kind === 'power.off') return facts.how === 'plug' || facts.how === 'reset';
  if (kind === 'fault.process') return facts.signal !== 'CONT';
  if (kind === 'fault.disk') return facts.action === 'fill' || facts.action === 'slow';
  return matchesKind(kind, ['fault.injected', 'link.unplugged', 'power.crash', 'power.paused']);
}

const isFencing = ({ kind, facts }: HistoryEntry) => kind === 'pacemaker.fencing' && facts.action !== 'on';
const isManualFencing = (entry: HistoryEntry) =>
  isFencing(entry) && String(entry.facts.client).startsWith('stonith_admin');
const hasLeft = ({ kind, facts }: HistoryEntry) => kind === 'membership.formed' && `${facts.left ?? ''}` !== '';
const isRecovery = ({ kind }: HistoryEntry) =>
  matchesKind(kind, ['resource.migrated', 'resource.promoted', 'resource.started']);
const baseName = (resource: unknown) => String(resource).replace(/:\d+$/, '');
const isSymptom = (entry: HistoryEntry) =>
  isFencing(entry) || matchesKind(entry.kind, ['resource.failed', 'ticket.expired', 'token.lost']);

/** Whether an entry is a fault, or the first sign of one. */
export const isDisruption = (entry: HistoryEntry): boolean => isFault(entry) || isSymptom(entry);

/** For each configuration change that a typed command made, when that command was typed. Agents change it too. */
function typedChanges(history: readonly HistoryEntry[]): Map<HistoryEntry, Millis> {
  const typedAt = new Map<number | null, Millis>();
  const changes = new Map<HistoryEntry, Millis>();
  for (const entry of history) {
    const time = entry.kind === 'command.typed' ? entry.time : typedAt.get(entry.cause);
    if (time === undefined) continue;
    typedAt.set(entry.id, time);
    if (entry.kind === 'pacemaker.configured') changes.set(entry, time);
  }
  return changes;
}

/** Follows one incident through the history, from its first symptom on. */
class IncidentBuilder {
  readonly fault: HistoryEntry | null;
  readonly from: Millis;
  readonly #phases: Phase[] = [];
  /** The phase that has begun and awaits its end. */
  #awaited: PhaseName | null = null;
  /** The request for each node whose fencing is awaited. The cluster's own outlasts a failure, and a manual one doesn't. */
  readonly #requests = new Map<unknown, HistoryEntry>();
  /** The time of the latest sign that the cluster is still working on it. */
  #active: Millis;
  /** The resources that the scheduler has decided to start. That may take minutes. */
  readonly #planned = new Set<string>();
  #plannedAt: Millis = 0;
  #isActiveTwice = false;
  /** When each resource that has not started since first failed to. */
  readonly #failedStarts = new Map<string, Millis>();
  /** A resource stayed down after a failed start, instead of being tried elsewhere at once. */
  #hasStalled = false;

  constructor(symptom: HistoryEntry, faults: readonly HistoryEntry[]) {
    const { kind, time, facts } = symptom;
    const token = kind === 'token.lost' ? Number(facts.token) : null;
    const recent = faults.filter(
      (fault) => time - fault.time <= (token === null ? DETECTION_MS : token + TOKEN_SLACK_MS),
    );
    const last = recent.at(-1);
    const isByHand = isManualFencing(symptom);
    // Faults that follow each other closely are one action, such as switching a whole site off.
    this.fault = (!isByHand && last && recent.find((fault) => last.time - fault.time <= FOLLOWS_MS / 3)) || null;
    this.from = this.fault?.time ?? time - (token ?? 0);
    this.#active = time;
    if (token !== null) this.#close('token', time, 'membership');
    else if (kind === 'ticket.expired') this.#awaited = 'ticket';
    else if (this.fault) this.#close('detection', time);
    this.add(symptom);
  }

  get isWaiting(): boolean {
    return this.#awaited !== null;
  }

  get #end(): Millis {
    return this.#phases.at(-1)?.to ?? this.from;
  }

  #close(name: PhaseName, to: Millis, awaited: PhaseName | null = null): void {
    const same = this.#phases.findIndex((phase) => phase.name === name);
    // A second fencing or a further start makes the phase longer.
    const from = same < 0 ? this.#end : (this.#phases.splice(same)[0] as Phase).from;
    this.#phases.push({ name, from, to });
    this.#awaited = awaited;
    this.#active = to;
  }

  /** Whether an entry still belongs to this incident. */
  accepts(entry: HistoryEntry): boolean {
    if (this.#awaited === 'fencing') return entry.kind !== 'token.lost' || entry.time - this.#active <= FOLLOWS_MS;
    if (this.#awaited !== null) return entry.time - this.#active <= DETECTION_MS;
    // A manual fencing that failed has changed nothing, so nothing follows from it.
    if (this.#phases[0]?.name === 'unfenced') return false;
    // What follows a node's return is a failback.
    if (entry.kind === 'membership.formed' && !hasLeft(entry) && `${entry.facts.members}`.includes(',')) return false;
    // In a fence race the winner's power may be cut too, a moment after its own fencing has succeeded.
    const idle = entry.time - this.#active;
    const isFailedStop = entry.kind === 'resource.failed' && entry.facts.operation === 'stop';
    if ((isFault(entry) || isFailedStop) && idle > SAME_MOMENT_MS) return false;
    return idle <= (this.#planned.size > 0 && !isSymptom(entry) ? DETECTION_MS : FOLLOWS_MS);
  }

  add(entry: HistoryEntry): void {
    const { kind, time, facts } = entry;
    if (kind === 'membership.formed' && this.#awaited === 'membership') this.#close('membership', time);
    else if (kind === 'ticket.expired') this.#awaited = 'ticket';
    else if (kind === 'ticket.granted' && this.#awaited === 'ticket') this.#close('ticket', time);
    else if (isFencing(entry)) {
      if (!isManualFencing(entry) || !this.#requests.has(facts.node)) this.#requests.set(facts.node, entry);
      this.#awaited = 'fencing';
      this.#active = time;
    } else if (kind === 'pacemaker.fenced' && facts.ok && this.#requests.delete(facts.node))
      this.#close('fencing', time);
    else if (kind === 'pacemaker.transition') this.#plan(facts.changes);
    else if (isRecovery(entry) && this.#planned.delete(baseName(facts.resource))) {
      // Without a successful fencing on record, an administrator has confirmed it.
      if (this.#awaited === 'fencing') this.#close('fencing', this.#plannedAt);
      this.#close('recovery', time);
    }
    this.#watchManualFencings(entry);
    this.#watchStarts(entry);
    if (kind === 'danger.active-twice' || kind === 'danger.mounted-twice') this.#isActiveTwice = true;
    if (kind === 'pacemaker.transition') this.#plannedAt = time;
  }

  /** Nobody repeats a manual fencing that has failed, or whose fencer has gone down. */
  #watchManualFencings(entry: HistoryEntry): void {
    for (const [node, request] of this.#requests) {
      if (!isManualFencing(request) || !endsFencing(request, entry)) continue;
      this.#requests.delete(node);
      if (this.#requests.size === 0)
        this.#close(entry.kind === 'pacemaker.fenced' ? 'unfenced' : 'fencing', entry.time);
    }
  }

  #watchStarts(entry: HistoryEntry): void {
    const { kind, time, facts } = entry;
    const resource = baseName(facts.resource);
    const failedAt = this.#failedStarts.get(resource) ?? time;
    if (kind === 'resource.failed' && facts.operation === 'start') this.#failedStarts.set(resource, failedAt);
    else if (isRecovery(entry) && this.#failedStarts.delete(resource))
      this.#hasStalled ||= this.#plannedAt - failedAt > FOLLOWS_MS;
  }

  get #ending(): PhaseName {
    if (this.#isActiveTwice) return 'danger';
    return this.#hasStalled ? 'stalled' : 'recovery';
  }

  #plan(changes: unknown): void {
    for (const change of Array.isArray(changes) ? changes : []) {
      const [verb, resource] = String(change).split(' ');
      if (verb !== 'Stop' && verb !== 'Demote') this.#planned.add(baseName(resource));
    }
  }

  finish(end: Millis, isLast: boolean): Incident {
    const open: Phase[] =
      this.#awaited && isLast ? [{ name: this.#awaited, from: this.#end, to: end, isOpen: true }] : [];
    const phases = [...this.#phases, ...open].map(
      (phase): Phase => (phase.name === 'recovery' ? { ...phase, name: this.#ending } : phase),
    );
    return { fault: this.fault, from: this.from, to: phases.at(-1)?.to ?? this.#active, phases };
  }
}

/** The incidents of a history that ends at `end`, oldest first. A fault that has had no effect yet is one without phases. */
export function incidentsOf(history: readonly HistoryEntry[], end: Millis): Incident[] {
  const incidents: Incident[] = [];
  const members = new Set<string | null>();
  const changes = typedChanges(history);
  let faults: HistoryEntry[] = [];
  let current: IncidentBuilder | null = null;
  for (const entry of history) {
    if (entry.kind === 'membership.formed') members.add(entry.machine);
    // What follows the administrator's next change is no recovery, unless the cluster is still waiting for something.
    const isIntervention: boolean = current?.isWaiting === false && (changes.get(entry) ?? 0) > current.from;
    if (current?.accepts(entry) && !isIntervention) {
      current.add(entry);
      continue;
    }
    if (current) incidents.push(current.finish(end, false));
    current = null;
    if (isFault(entry) && members.has(entry.machine)) faults.push(entry);
    else if (isSymptom(entry)) {
      current = new IncidentBuilder(entry, faults);
      faults = [];
    }
  }
  const fault = faults.at(-1);
  if (current) incidents.push(current.finish(end, true));
  else if (fault && end - fault.time <= FOLLOWS_MS) incidents.push({ fault, from: fault.time, to: end, phases: [] });
  return incidents;
}

/** Whether the administrator has changed the configuration since, and so has moved on to something else. */
export const isSuperseded = ({ to }: Incident, history: readonly HistoryEntry[]): boolean =>
  [...typedChanges(history).values()].some((time) => time > to);

const SPAN_MIN = 4_000;

/** The time range that shows an incident, with room for the words beside its first and last marks. */
export function rangeOf({ from, to }: Incident): Range {
  const span = Math.max(SPAN_MIN, to - from);
  return { from: from - 0.06 * span, to: from + 1.24 * span };
}
