import { expect } from 'vitest';
import { gradeCommand } from '../../src/cli/grade';
import { localGrader } from '../../src/cli/grade/graders';
import type { LabFiles } from '../../src/lab/format/files';
import { packZip } from '../../src/lab/format/pack';
import { jsonLines, outputOf, temporaryFile } from '../cases/quorate';
import { isLeftOpen } from './is-left-open';
import { keepsGrade, type Paper } from './stored';

interface Row {
  readonly source: string;
  readonly points: number;
  readonly of: number;
  readonly notes: string;
  readonly topics?: readonly { id: string; points: number }[];
}

export const SLOW = { timeout: 900_000 };

export const grade = (...args: string[]) => outputOf(() => gradeCommand([...args, '--jobs', '1'], localGrader));

/** `lab` is a lab's files, the path of its zip, or its id in the course. */
export async function expectGrades(lab: string | LabFiles, papers: readonly Paper[]): Promise<void> {
  const operand = typeof lab === 'string' ? lab : temporaryFile('lab.zip', packZip(lab));
  const { stdout, stderr } = await grade(operand, ...papers.map(({ file }) => file), '--json');

  for (const { file, specimen = file, name, standing, points, note, topics = {} } of papers) {
    const row = jsonLines<Row>(stdout).find(({ source }) => source === file);
    const given = `${row?.points} / ${row?.of}`;

    if (isLeftOpen(specimen)) {
      expect(row, `${file} ${stderr}`).toMatchObject({ name, standing: 'unverified', points: null });
      expect(row?.notes, 'It says what fails').toMatch(/Not met now: |fails the lab’s test/);
      const offered = row?.notes.match(/[\d.]+ \/ [\d.]+/g) ?? [];
      if (points)
        expect(
          offered.filter((each) => keepsGrade(each, points)),
          row?.notes,
        ).not.toEqual([]);
      continue;
    }

    // It failed the test in its own release too, but doesn't record that.
    const replayed = row?.notes.match(/The replay gives (.*?)\. /)?.[1];
    if (replayed && standing === 'open' && points) {
      expect(row, file).toMatchObject({ name, standing: 'unverified' });
      expect(keepsGrade(replayed, points), `${file} had ${points}, and its replay has ${replayed}`).toBe(true);
      continue;
    }

    expect(row, `${file} ${stderr}`).toMatchObject({ name, standing });
    if (points) expect(keepsGrade(given, points), `${file} had ${points}, and has ${given}`).toBe(true);
    if (note) expect(row?.notes, file).toContain(note);
    expect(Object.fromEntries(row?.topics?.map((topic) => [topic.id, topic.points]) ?? []), file).toMatchObject(topics);
  }
}
