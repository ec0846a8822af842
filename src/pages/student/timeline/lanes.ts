import type { HistoryEntry } from '../../../world/history';
import type { Millis } from '../../../world/time';

/** How a machine stands in its cluster; `blocked`: a member of a partition without quorum. */
export type Standing = 'off' | 'booting' | 'running' | 'quorate' | 'blocked';

export interface Span<S> {
  readonly from: Millis;
  readonly to: Millis;
  readonly state: S;
}

/** What is drawn of an event: one shape and one colour each. */
export type Sign = 'command' | 'fence' | 'fault' | 'members' | 'started' | 'stopped' | 'failed' | 'promoted';

export interface Mark {
  readonly entry: HistoryEntry;
  readonly sign: Sign;
}

export interface Lane {
  readonly machine: string;
  readonly standing: readonly Span<Standing>[];
  /** While it was the DC. */
  readonly dc: readonly Span<true>[];
  readonly marks: readonly Mark[];
}

const SIGNS: Readonly<Record<string, Sign>> = {
  'command.typed': 'command',
  'pacemaker.fencing': 'fence',
  'pacemaker.fenced': 'fence',
  'fault.injected': 'fault',
  'fault.process': 'fault',
  'fault.disk': 'fault',
  'fault.fence': 'fault',
  'fault.load': 'fault',
  'power.off': 'fault',
  'power.crash': 'fault',
  'power.paused': 'fault',
  'pacemaker.membership': 'members',
  'quorum.lost': 'members',
  'danger.two-partitions': 'failed',
  'danger.ticket-twice': 'failed',
  'danger.active-twice': 'failed',
  'danger.mounted-twice': 'failed',
  'link.unplugged': 'fault',
  'resource.started': 'started',
  'resource.stopped': 'stopped',
  'resource.demoted': 'stopped',
  'resource.failed': 'failed',
  'resource.promoted': 'promoted',
  'unit.failed': 'failed',
};

/** Follows one machine through the history. */
class Follower {
  readonly standing: Span<Standing>[] = [];
  readonly dc: Span<true>[] = [];
  readonly marks: Mark[] = [];
  #power: 'off' | 'booting' | 'running' = 'running';
  #member = false;
  #quorate = false;
  #since: Millis;
  #dcSince: Millis | null = null;

  constructor(start: Millis, first: HistoryEntry | undefined) {
    this.#since = start;
    if (first?.kind === 'power.on') this.#power = 'off';
  }

  get #state(): Standing {
    if (this.#power !== 'running') return this.#power;
    if (!this.#member) return 'running';
    return this.#quorate ? 'quorate' : 'blocked';
  }

  see(entry: HistoryEntry): void {
    const before = this.#state;
    this.#change(entry);
    if (this.#state === before) return;
    this.#close(entry.time, before);
  }

  #change({ kind, time }: HistoryEntry): void {
    switch (kind) {
      case 'power.on':
        this.#power = 'booting';
        break;
      case 'power.booted':
        this.#power = 'running';
        break;
      case 'power.off':
      case 'power.crash':
        this.#power = 'off';
        this.#leave(time);
        break;
      case 'membership.formed':
        this.#member = true;
        break;
      case 'quorum.gained':
      case 'quorum.lost':
        this.#quorate = kind === 'quorum.gained';
        break;
      case 'corosync.ended':
        this.#leave(time);
        break;
      case 'pacemaker.stopped':
        this.endDc(time);
        break;
      case 'pacemaker.dc':
        this.#dcSince ??= time;
    }
  }

  #leave(time: Millis): void {
    this.#member = false;
    this.#quorate = false;
    this.endDc(time);
  }

  endDc(time: Millis): void {
    if (this.#dcSince !== null) this.dc.push({ from: this.#dcSince, to: time, state: true });
    this.#dcSince = null;
  }

  #close(time: Millis, state: Standing): void {
    if (time > this.#since) this.standing.push({ from: this.#since, to: time, state });
    this.#since = time;
  }

  end(time: Millis): void {
    this.#close(time, this.#state);
    this.endDc(time);
  }
}

/** Several machines note the same fencing, so close to each other. */
const SAME_FENCING_MS = 1_000;

/** The machine that an entry tells of: operations are noted by the DC. */
function machineOf({ kind, machine, facts }: HistoryEntry): string | null {
  if (!/^resource\.|^pacemaker\.fenc/.test(kind)) return machine;
  return String(facts.node ?? machine).replace(/\..*/, '');
}

function addMark(marks: Mark[], entry: HistoryEntry): void {
  const sign = SIGNS[entry.kind];
  if (!sign) return;
  const last = marks.findLast((mark) => mark.sign === 'fence');
  if (sign === 'fence' && last?.entry.kind === entry.kind && entry.time - last.entry.time < SAME_FENCING_MS) return;
  marks.push({ entry, sign });
}

/** One lane a machine: its standing, its time as the DC, and what happened on it, from `since` on. */
export function lanesOf(
  machines: readonly string[],
  history: readonly HistoryEntry[],
  end: Millis,
  since = Number.NEGATIVE_INFINITY,
): Lane[] {
  const followers = new Map<string, Follower>();
  for (const machine of machines) {
    const first = history.find((entry) => entry.machine === machine && entry.kind.startsWith('power.'));
    followers.set(machine, new Follower(history[0]?.time ?? 0, first));
  }
  for (const entry of history) {
    const marks = followers.get(machineOf(entry) ?? '')?.marks;
    if (marks) addMark(marks, entry);
    followers.get(entry.machine ?? '')?.see(entry);
    // Who joins another DC isn't one any more.
    if (entry.kind === 'pacemaker.joined' && entry.facts.dc !== entry.facts.node)
      followers.get(entry.machine ?? '')?.endDc(entry.time);
  }
  const later = <S>(spans: readonly Span<S>[]) =>
    spans.filter(({ to }) => to > since).map((span) => ({ ...span, from: Math.max(span.from, since) }));
  return machines.map((machine) => {
    const follower = followers.get(machine) as Follower;
    follower.end(end);
    const marks = follower.marks.filter(({ entry }) => entry.time >= since);
    return { machine, standing: later(follower.standing), dc: later(follower.dc), marks };
  });
}

/** Round steps of time for an axis, in milliseconds. */
const STEPS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21_600].map((seconds) => seconds * 1000);

/** Times for the labels of an axis: at most `most` of them, on round times of day. */
export function ticksOf(from: Millis, to: Millis, most: number, epoch: number): Millis[] {
  const step = STEPS.find((step) => (to - from) / step <= most) ?? 86_400_000;
  const ticks: Millis[] = [];
  for (let time = Math.ceil((epoch + from) / step) * step - epoch; time <= to; time += step) ticks.push(time);
  return ticks;
}
