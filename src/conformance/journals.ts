import { join } from 'node:path';
import { isRecorded, type JournalLine, type RecordedLine, readRecorded } from './recording';

/** Reads the `journalctl -o short-monotonic` that a recording saved for a node. Empty if the node was off. */
export function readJournal(data: string, scenario: string, saved: RecordedLine, node: string): JournalLine[] {
  const file = join(data, 'journal', `${scenario}.${saved.journal}.${node}.txt`);
  if (!isRecorded(file)) return [];
  const zero = (saved.monotonic_now ?? 0) - saved.t;
  const lines = readRecorded(file).matchAll(/^\[ *([\d.]+)\] (.*)$/gm);
  return [...lines].map(([, time, message = '']) => ({ t: Number(time) - zero, message }));
}

/** All that was saved of each node's journal, each line once. */
export function readJournals(data: string, scenario: string, recorded: readonly RecordedLine[]) {
  const journals = new Map<string, JournalLine[]>();
  for (const saved of recorded) {
    for (const node of saved.journal === undefined ? [] : (saved.nodes ?? [])) {
      const before = journals.get(node) ?? [];
      const known = before.at(-1)?.t ?? 0;
      journals.set(node, [...before, ...readJournal(data, scenario, saved, node).filter(({ t }) => t > known)]);
    }
  }
  return journals;
}

/** One run of a resource agent. */
export interface AgentRun {
  readonly node: string;
  readonly operation: string;
  readonly resource: string;
  readonly begun: JournalLine;
  /** Milliseconds, counted from the DC's request if that was logged: the agent may be asked for its metadata first. */
  readonly took: number;
}

export function agentRuns(journals: ReadonlyMap<string, readonly JournalLine[]>): AgentRun[] {
  const orders = [...journals.values()].flat().filter(({ message }) => message.includes('Initiating '));
  return [...journals].flatMap(([node, lines]) =>
    lines.flatMap((begun) => {
      const [, what, operation, resource] =
        /Requesting local execution (of (\w+) operation for (\S+) on)/.exec(begun.message) ?? [];
      if (operation === undefined || resource === undefined) return [];
      const end = lines.find(({ t, message }) => t > begun.t && message.includes(`Result ${what}`));
      const order = orders.findLast(
        ({ t, message }) =>
          t <= begun.t && t > begun.t - 1 && message.includes(` ${resource}_`) && message.includes(` on ${node}`),
      );
      return end ? { node, operation, resource, begun, took: Math.round((end.t - (order ?? begun).t) * 1000) } : [];
    }),
  );
}

/** What a node logged while faults were made, and when those were. */
export interface Aftermath {
  readonly faults: readonly number[];
  readonly lines: readonly JournalLine[];
}

/** A journal line that marks a change of membership, quorum, fencing or a resource. */
interface Milestone {
  readonly t: number;
  readonly state: string;
  readonly timed: boolean;
}

const MILESTONES: readonly [line: RegExp, subject: string, state: string, timed: boolean][] = [
  [/\[QUORUM\] Members\[\d+\]: (.*)/, 'membership', '$1', true],
  [/This node is within the (\S+) component/, 'quorum', '$1', false],
  [/Peer (\S+) was ((?:not )?terminated)/, 'fencing of $1', '$2', true],
  [
    /Result of (start|stop|promote|demote) operation for (\S+) on \S+: (ok|error|Timed Out)/,
    'resource $2',
    '$1 $3',
    false,
  ],
];

/** A warning or error of the scheduler, without the numbers and times that differ from run to run. */
function schedulerWarning({ message }: JournalLine): string[] {
  const text = /pacemaker-schedulerd\[\d+\]: +((?:warning|error): .*)/.exec(message)?.[1];
  return (
    text
      ?.replace(/ at \w{3} +\d+ [\d:]+ \d+$/, '')
      .replace(/transition \d+(.*)-\d+\.bz2/, 'transition N$1')
      .split('\n') ?? []
  );
}

/** The warnings that only one of the two logs has. How often each is repeated depends on timing, and is not compared. */
function compareWarnings(recorded: readonly JournalLine[], ours: readonly JournalLine[]): string[] {
  const [wanted, got] = [new Set(recorded.flatMap(schedulerWarning)), new Set(ours.flatMap(schedulerWarning))];
  return [
    ...[...wanted].filter((text) => !got.has(text)).map((text) => `- ${text}`),
    ...[...got].filter((text) => !wanted.has(text)).map((text) => `+ ${text}`),
  ];
}

/** Fraction of the time since the fault by which two runs may differ. */
const TOLERANCE = 0.2;

/** The changes of each subject, in order; the order between subjects is random and not compared. */
function milestonesOf(lines: readonly JournalLine[]): Map<string, Milestone[]> {
  const all = new Map<string, Milestone[]>();
  for (const { t, message } of lines) {
    for (const [line, subjectOf, stateOf, timed] of MILESTONES) {
      const found = line.exec(message)?.[0];
      if (found === undefined) continue;
      const [subject, state] = [found.replace(line, subjectOf), found.replace(line, stateOf)];
      const before = all.get(subject) ?? [];
      if (before.at(-1)?.state !== state) all.set(subject, [...before, { t, state, timed }]);
    }
  }
  return all;
}

/** Null where neither log has a warning of the scheduler, so that there is nothing to compare. */
export function compareSchedulerWarnings(
  recorded: readonly JournalLine[],
  ours: readonly JournalLine[],
): string[] | null {
  return [...recorded, ...ours].some((line) => schedulerWarning(line).length > 0)
    ? compareWarnings(recorded, ours)
    : null;
}

/** What is wrong with the sequences, and with the times of those that are right; a line each. */
export function compareAftermaths(recorded: Aftermath, ours: Aftermath): { sequence: string[]; times: string[] } {
  const [wanted, got] = [milestonesOf(recorded.lines), milestonesOf(ours.lines)];
  const sequence: string[] = [];
  const times: string[] = [];
  for (const subject of new Set([...wanted.keys(), ...got.keys()])) {
    const [there = [], here = []] = [wanted.get(subject), got.get(subject)];
    if (there.length !== here.length || there.some(({ state }, at) => state !== here[at]?.state))
      sequence.push(`${subject}: ${describe(there, recorded)} wanted, ${describe(here, ours)} got`);
    for (const [at, { t, state, timed }] of there.entries()) {
      const mine = here[at];
      if (!timed || mine?.state !== state) break;
      const fault = recorded.faults.findLastIndex((time) => time <= t);
      const [took, takes] = [t - (recorded.faults[fault] ?? 0), mine.t - (ours.faults[fault] ?? 0)];
      if (Math.abs(takes - took) > TOLERANCE * took)
        times.push(`${subject} ${state}: ${took.toFixed(2)} s after the fault wanted, ${takes.toFixed(2)} s got`);
    }
  }
  return { sequence, times };
}

function describe(milestones: readonly Milestone[], { faults: [first = 0] }: Aftermath): string {
  return `[${milestones.map(({ t, state }) => `${state} at ${(t - first).toFixed(1)} s`).join(', ')}]`;
}
