// `npm run record:table`: plays edits and faults on the real tools, and compares the simulator with that.
import { runCommand } from './command-line';
import { compareRows, describeCell, isExplained } from './tables/compare';
import { recordRows } from './tables/record';
import { readRuns, type Sight } from './tables/runs';
import { type Row, readSheet, type Sheet } from './tables/sheets';

const USAGE = 'npm run record:table -- [again|compare|show] TABLE/SHEET[:PATTERN]…';

function recordMissing(sheet: Sheet, rows: readonly Row[]): Promise<void> {
  const recorded = readRuns(sheet).map(({ row }) => row);
  return recordRows(
    sheet,
    rows.filter(({ name, source }) => !source && !recorded.includes(name)),
  );
}

async function compare(sheet: Sheet, rows: readonly Row[]): Promise<void> {
  const comparisons = await compareRows(sheet, rows);

  for (const { row, runs, simulated, cells } of comparisons) {
    if (runs.length === 0 && !row.source) console.log(`${row.name}: not recorded`);

    for (const cell of cells.filter(({ verdict }) => verdict !== 'equal')) {
      const reason = row.differs[cell.id];
      const listing = reason === undefined ? 'NOT LISTED' : isExplained(cell, reason) ? 'listed' : 'WRONG LABEL';
      console.log(`${row.name} (${simulated.limits[0] ?? cell.verdict}, ${listing}): ${describeCell(cell)}`);
    }
  }

  const cells = comparisons.flatMap((each) => each.cells);
  const equalCells = cells.filter(({ verdict }) => verdict === 'equal');
  const equalRows = comparisons.filter(
    (each) => each.cells[0] && each.cells.every((cell) => equalCells.includes(cell)),
  );
  console.log(
    `${sheet.id}: ${equalRows.length} of ${rows.length} rows and ${equalCells.length} of ${cells.length} readings are equal`,
  );
}

async function show(sheet: Sheet, rows: readonly Row[]): Promise<void> {
  const print = (side: string, { look, node, rc, output }: Sight) =>
    console.log(`--- ${side}: ${look} on ${node} [${rc}]\n${output.trimEnd()}`);

  for (const { row, runs, simulated } of await compareRows(sheet, rows)) {
    console.log(`=== ${row.name}`);
    for (const [index, sight] of simulated.sights.entries()) {
      for (const run of runs) print('real', run.sights[index] as Sight);
      print('simulated', sight);
    }
  }
}

const VERBS = new Map([
  ['again', recordRows],
  ['compare', compare],
  ['show', show],
]);

await runCommand(USAGE, async (operands, tools) => {
  if (tools !== 'course') throw new Error("The tables are recorded only with the course's tools.");

  const verb = VERBS.get(operands[0] as string);
  for (const operand of operands.slice(verb ? 1 : 0)) {
    const [, id = '', pattern = ''] = /^([^:]*):?(.*)$/.exec(operand) ?? [];
    const sheet = readSheet(id);
    const rows = sheet.rows.filter(({ name }) => new RegExp(pattern).test(name));
    if (rows.length === 0) throw new Error(`${operand}: no row has such a name`);

    await (verb ?? recordMissing)(sheet, rows);
  }
});
