import { expect, test } from 'vitest';
import { compareRows, describeCell, isExplained } from '../../tools/recorder/tables/compare';
import { readSheets, TABLES } from '../../tools/recorder/tables/sheets';

const sheets = TABLES.flatMap(readSheets);

test.for(sheets)('$id ends as on the real nodes', { timeout: 600_000 }, async (sheet) => {
  for (const { row, runs, cells } of await compareRows(sheet)) {
    if (sheet.id.startsWith('documented/')) {
      const expected = Object.keys(row.expected ?? {});
      expect.soft(row.source, `${row.name} names no source`).toBeDefined();
      expect.soft(cells.map(({ id }) => id).sort(), `${row.name} expects what no look reads`).toEqual(expected.sort());
    } else {
      expect.soft(row.expected, `${row.name} must be recorded`).toBeUndefined();
      expect.soft(runs, `Record it: npm run record:table -- ${sheet.id}:${row.name}`).not.toHaveLength(0);
    }
    if (runs.length > 0 || row.source) expect.soft(cells, `${row.name} compares nothing`).not.toHaveLength(0);

    const differing = cells.filter(({ verdict }) => verdict !== 'equal');
    const unexpected = differing.filter(({ id }) => !row.differs[id]);
    expect.soft(unexpected.map(describeCell), row.name).toEqual([]);

    const mislabelled = differing.filter((cell) => !isExplained(cell, row.differs[cell.id] ?? ''));
    expect.soft(mislabelled.map(describeCell), `the labels in ${row.name} claim what wasn't seen`).toEqual([]);

    const fixed = Object.keys(row.differs).filter((id) => !differing.some((cell) => cell.id === id));
    expect.soft(fixed, `these are equal now, so remove them from ${row.name}`).toEqual([]);
  }
});
