// Plays a sheet's rows on real nodes.
import { join } from 'node:path';
import type { RecordedLine } from '../../../src/conformance/recording';
import { keep } from '../files';
import { runJob } from '../job';
import { readScenario } from '../scenario/read';
import { addRuns, digestOf, type Run } from './runs';
import { resetLines, setupLines, trialLines } from './scripts';
import { type Row, readSheet, type Sheet } from './sheets';

const LOGS = 'test-results/tables';

function runOf(sheet: Sheet, row: Row, steps: readonly RecordedLine[]): Run {
  const prefix = `${row.name} `;
  const sights = steps.flatMap((step) => {
    const { note, node = '', rc = 0, stdout = '', stderr = '' } = step as RecordedLine & { note?: string };
    return note?.startsWith(prefix) ? { look: note.slice(prefix.length), node, rc, output: stdout + stderr } : [];
  });
  return { row: row.name, digest: digestOf(sheet, row), sights };
}

async function recordTogether(sheet: Sheet, rows: readonly Row[]): Promise<void> {
  const trials = rows.flatMap((row, index) => [
    ...trialLines('real', sheet, row),
    ...(index < rows.length - 1 ? resetLines(sheet, row) : []),
  ]);
  const scenario = readScenario('table.scn', [...setupLines('real', sheet), ...trials].join('\n'));
  const files = await runJob({ kind: 'scenario', scenario }, sheet.kernels ? 'kernels' : sheet.image);

  const log = files.get('table.jsonl') as Buffer;
  console.log(`Wrote ${keep(join(LOGS, `${sheet.id}.${rows[0]?.name}.jsonl`), log)}`);

  const lines = String(log).trim().split('\n');
  const steps = lines.map((line): RecordedLine => JSON.parse(line));
  const runs = rows.map((row) => runOf(sheet, row, steps));
  // Rows may have been added to the sheet, and recorded, while these were played.
  addRuns(readSheet(sheet.id), runs);
}

export async function recordRows(sheet: Sheet, rows: readonly Row[]): Promise<void> {
  const shared = rows.filter(({ fresh }) => !fresh);
  const [last, ...alone] = rows.filter(({ fresh }) => fresh);

  // The last row of a run needs no reset.
  const first = last ? [...shared, last] : shared;
  for (const group of [first, ...alone.map((row) => [row])]) if (group.length > 0) await recordTogether(sheet, group);
}
