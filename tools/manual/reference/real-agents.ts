import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import type { KnownDifference } from '../../../test/conformance/known-differences';
import { readCells } from '../../recorder/agents/cells';
import { readAgents, readUnrecorded, TABLE_FOLDER } from '../../recorder/agents/states';
import { code, codes, page, table } from '../markdown';

/** How many of an agent's cells were compared, and how many of them agreed, before any correction. */
interface FirstComparison {
  readonly cells: number;
  readonly exitCode: number;
  readonly everything: number;
}

const readYaml = <T>(file: string): T => parse(readFileSync(join(TABLE_FOLDER, file), 'utf8'));

const sum = (numbers: readonly number[]) => numbers.reduce((total, each) => total + each, 0);

function firstComparisonSummary(file: string): string {
  const agents = Object.values(readYaml<Record<string, FirstComparison>>(file));
  const cells = sum(agents.map((each) => each.cells));
  const share = (key: keyof FirstComparison) => {
    const equal = sum(agents.map((each) => each[key]));
    return `${equal} (${Math.round((100 * equal) / cells)} %)`;
  };
  return `${share('exitCode')} of ${cells} cells had the real exit code, and ${share('everything')} agreed in all three`;
}

/** A cell is named `AGENT:STATE/ACTION`. */
const statesOf = (cells: readonly string[]) => [...new Set(cells.map((cell) => cell.replace(/\/[^/]+$/, '')))];

export function realAgentsPage(): string {
  const agents = readAgents().sort((one, other) => one.name.localeCompare(other.name));
  const known = readYaml<KnownDifference[]>('known-differences.yaml');
  const cells = sum(agents.map((agent) => readCells(agent).length));
  const differing = sum(known.map(({ cases }) => cases.length));
  const limits = agents.flatMap(({ name, limit }) => (limit ? [[name, limit] as const] : []));

  return page('Agents in bad states', [
    `${agents.length} resource agents of Debian 12 were run by hand on a real node, with something missing, dead, frozen, stale, taken, wrong, restricted or set up already. A cell is one action in one state: a probe, \`monitor\`, \`start\`, \`stop\`, \`validate-all\`, and where they apply \`promote\` and \`demote\`.`,
    `The simulator is compared in the exit code, the exit reason and what the action leaves behind. ${cells - differing} of the ${cells} cells agree in all three. The exit code of the others is equal too, unless the simulator says "not simulated".`,
    `The simulator was fitted to these cells. At the first try, ${firstComparisonSummary('first-comparison.yaml')}. In a second set, of machines that were set up by hand, ${firstComparisonSummary('first-comparison-by-hand.yaml')}. Expect a share like that in other states. [The recordings](../../test/recordings/agent-table/README.md) say more.`,
    '## Recorded',
    `${codes(agents.map(({ name }) => name))}.`,
    "[Each agent's states](../../test/recordings/agent-table/states) are listed beside the recordings.",
    '## Differences',
    table(
      ['reason', 'agent and state', 'cells'],
      known.map(({ reason, cases }) => [reason, codes(statesOf(cases)), String(cases.length)]),
    ),
    '## Not recorded, or only in part',
    table(
      ['agent', 'reason'],
      [...limits, ...Object.entries(readUnrecorded())].map(([name, reason]) => [code(name), reason]),
    ),
  ]);
}
