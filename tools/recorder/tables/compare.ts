// Compares the simulator with a sheet's recording, reading by reading.
import { kindOf } from './differences';
import { isEqual, readValue, type Value } from './readings';
import { type Run, readRuns, type Sight } from './runs';
import { looksOf, type Reading, type Row, type Sheet } from './sheets';
import { preparedWorld, type SimulatedRun, simulateRow } from './simulate';

/** With `chance`, the real runs differ from each other as well as from the simulator. */
export type Verdict = 'equal' | 'not simulated' | 'chance' | 'differs';

export interface Cell {
  /** `LOOK/NODE/READING`. */
  readonly id: string;
  /** The distinct values of the recorded runs. */
  readonly real: readonly Value[];
  readonly simulated: Value;
  readonly verdict: Verdict;
}

export interface RowComparison {
  readonly row: Row;
  readonly runs: readonly Run[];
  readonly simulated: SimulatedRun;
  readonly cells: readonly Cell[];
}

function verdictOf(
  reading: Reading | undefined,
  real: readonly Value[],
  simulated: Value,
  isLimited: boolean,
): Verdict {
  if (real.some((value) => isEqual(reading, value, simulated))) return 'equal';
  if (isLimited) return 'not simulated';

  const hasVaried = real.some((one) => real.some((other) => !isEqual(reading, one, other)));
  return hasVaried ? 'chance' : 'differs';
}

function cellsOf(sheet: Sheet, row: Row, runs: readonly Run[], { sights, limits }: SimulatedRun): Cell[] {
  return looksOf(sheet, row).flatMap(({ name, node, read = { output: undefined } }, index) =>
    Object.entries(read).flatMap(([label, reading]): Cell | [] => {
      const id = `${name}/${node}/${label}`;
      const recorded = runs.map((run) => readValue(reading, run.sights[index] as Sight));
      const real = [...new Set(recorded.concat(row.expected?.[id] ?? []))];
      if (real.length === 0) return [];

      const simulated = readValue(reading, sights[index] as Sight);
      const verdict = verdictOf(reading, real, simulated, limits.length > 0);
      return { id, real, simulated, verdict };
    }),
  );
}

/** A row without a recording has only the cells that it expects. */
export async function compareRows(sheet: Sheet, rows: readonly Row[] = sheet.rows): Promise<RowComparison[]> {
  const recorded = readRuns(sheet);
  const world = await preparedWorld(sheet);
  const comparisons: RowComparison[] = [];

  for (const row of rows) {
    const runs = recorded.filter((run) => run.row === row.name);
    const simulated = await simulateRow(sheet, row, world);
    comparisons.push({ row, runs, simulated, cells: cellsOf(sheet, row, runs, simulated) });
  }
  return comparisons;
}

/** Whether the comparison bears out a reason's label. An artefact of the rig can't be checked. */
export function isExplained({ verdict }: Cell, reason: string): boolean {
  const kind = kindOf(reason);
  return kind === 'wrong' || kind === 'artefact' || kind === verdict;
}

export function describeCell({ id, real, simulated }: Cell): string {
  const values = real.map((value) => JSON.stringify(value)).join(' or ');
  return `${id}\n    real:      ${values}\n    simulated: ${JSON.stringify(simulated)}`;
}
