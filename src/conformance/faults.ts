import { scenarioNames, scenarioRun } from './cluster';
import type { Replay } from './cluster-replay';
import { compareAftermaths, compareSchedulerWarnings, readJournal } from './journals';
import type { ConformanceOptions, ConformanceResult, JournalLine, RecordedLine } from './recording';

/**
 * Compares what the nodes log after each recorded fault with their recorded journals. A node's journal counts as two cases: the
 * sequence of its memberships, quorum, fencing and resources, and the times from the fault to each membership and fencing.
 * One more case compares the scheduler's warnings and errors of all nodes together, since either of two may be elected DC.
 */
export async function runFaultConformance(
  data: string,
  { filter, aids = true, tools }: ConformanceOptions = {},
): Promise<ConformanceResult> {
  const cases: Case[] = [];
  for (const name of scenarioNames(data, filter)) {
    const { recorded, played } = await scenarioRun(data, name, aids, tools);
    cases.push(...casesOf(data, name, recorded, played));
  }
  const failures = cases.filter(({ detail }) => detail !== '');
  return { area: 'faults', passed: cases.length - failures.length, total: cases.length, failures };
}

type Case = ConformanceResult['failures'][number];

function* casesOf(data: string, name: string, recorded: readonly RecordedLine[], played: Replay): Generator<Case> {
  let faults: number[] = [];
  for (const saved of recorded) {
    const { t, mark, fault, journal, nodes = [] } = saved;
    if (mark !== undefined) faults = [];
    if (fault !== undefined) faults.push(t);
    const [first] = faults;
    if (journal === undefined || first === undefined) continue;
    const ours = faults.map((time) => played.faults.get(time) ?? time);
    const during = (lines: readonly JournalLine[], from = first) =>
      lines.filter((line) => line.t >= from && line.t <= from + t - first);
    const all: [JournalLine[], JournalLine[]] = [[], []];
    for (const node of nodes) {
      const lines = readJournal(data, name, saved, node);
      if (lines.length === 0) continue;
      const [wanted, got] = [during(lines), during(played.journals.get(node) ?? [], ours[0])];
      all[0].push(...wanted);
      all[1].push(...got);
      const problems = compareAftermaths({ faults, lines: wanted }, { faults: ours, lines: got });
      for (const [what, list] of Object.entries(problems))
        yield { id: `${name}:${journal} ${node} ${what}`, detail: list.join('\n') };
    }
    const warnings = compareSchedulerWarnings(...all);
    if (warnings) yield { id: `${name}:${journal} warnings`, detail: warnings.join('\n') };
  }
}
