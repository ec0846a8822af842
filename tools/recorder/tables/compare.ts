// Compares the simulator with a sheet's recording, reading by reading.
import { isEqual, readValue, type Value } from './readings';
import { type Run, readRuns, type Sight } from './runs';
import { looksOf, type Row, type Sheet } from './sheets';
import { preparedWorld, type SimulatedRun, simulateRow } from './simulate';

export type Verdict = 'equal' | 'not simulated' | 'differs';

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

function cellsOf(sheet: Sheet, row: Row, runs: readonly Run[], { sights, limits }: SimulatedRun): Cell[] {
  const otherwise = limits.length > 0 ? 'not simulated' : 'differs';

  return looksOf(sheet, row).flatMap(({ name, node, read = { output: undefined } }, index) =>
    Object.entries(read).map(([label, reading]): Cell => {
      const real = [...new Set(runs.map((run) => readValue(reading, run.sights[index] as Sight)))];
      const simulated = readValue(reading, sights[index] as Sight);
      const verdict = real.some((value) => isEqual(reading, value, simulated)) ? 'equal' : otherwise;
      return { id: `${name}/${node}/${label}`, real, simulated, verdict };
    }),
  );
}

/** A row without a recording has no cells. */
export async function compareRows(sheet: Sheet, rows: readonly Row[] = sheet.rows): Promise<RowComparison[]> {
  const recorded = readRuns(sheet);
  const world = await preparedWorld(sheet);
  const comparisons: RowComparison[] = [];

  for (const row of rows) {
    const runs = recorded.filter((run) => run.row === row.name);
    const simulated = await simulateRow(sheet, row, world);
    comparisons.push({ row, runs, simulated, cells: runs.length > 0 ? cellsOf(sheet, row, runs, simulated) : [] });
  }
  return comparisons;
}

export function describeCell({ id, real, simulated }: Cell): string {
  const values = real.map((value) => JSON.stringify(value)).join(' or ');
  return `${id}\n    real:      ${values}\n    simulated: ${JSON.stringify(simulated)}`;
}
