/** A class server's work for one student's week, when each exercise is handed in before the next. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Figure, processorMs } from '../../src/cli/bench/figure';
import { localGrader } from '../../src/cli/grade/graders';
import { labCatalogue } from '../../src/cli/labs';
import { type Portfolio, readPortfolio } from '../../src/engine/portfolio/file';
import { COURSE } from './week';

export async function measureGrading(file: string): Promise<Figure[]> {
  const bytes = readFileSync(file);
  const { results } = readPortfolio(bytes) as Portfolio;
  const course = labCatalogue();
  const endsFolder = mkdtempSync(join(tmpdir(), 'quorate-ends-'));
  const times: number[] = [];
  let [replayed, slides] = [0, 0];

  for (const { id, kind } of course.parts.filter(({ of }) => of === COURSE)) {
    const text = results.findLast(({ lab }) => lab === id)?.text;
    if (times.length === results.length) break;
    if (kind === 'slides') slides++;
    if (text === undefined) continue;

    // A new grader has nothing but the folder.
    const grader = localGrader({ endsFolder }, () => replayed++);
    const ms = await processorMs(async () => {
      const { verified, refused } = await grader.grade(
        { files: await course.files(id), text },
        Number.POSITIVE_INFINITY,
      );
      if (!verified?.score.passed)
        throw new Error(`${id} has not passed: ${JSON.stringify(refused ?? verified?.score)}`);
    });
    times.push(ms);
    console.log(`${id}: ${Math.round(text.length / 1000)} kB, graded in ${Math.round(ms)} ms`);
  }
  rmSync(endsFolder, { recursive: true });

  const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);
  return [
    // Slides have no result, so their only replay is for the exercise after them.
    { name: 'confirmed parts that were replayed again', unit: 'parts', value: replayed - slides, limit: 0 },
    { name: 'grading the week', unit: 's of processor time', value: sum(times) / 1000 },
    { name: 'grading its slowest step', unit: 's of processor time', value: Math.max(...times) / 1000 },
    { name: 'the week’s results', unit: 'MB', value: sum(results.map(({ text }) => text.length)) / 1e6 },
    { name: 'the work file', unit: 'MB', value: bytes.length / 1e6 },
  ];
}
