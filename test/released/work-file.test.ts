import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readPortfolio } from '../../src/engine/portfolio/file';
import { parseWorld } from '../../src/simulation/saved-world';
import { machinesOf } from '../integration/machines';

test('a work file of 1.2.0 keeps its progress, its course and its machines', async () => {
  const work = readPortfolio(readFileSync('test/released/1.2.0/work.quorate.zip'));
  if (typeof work === 'string') throw new Error(`the work file was refused: ${work}`);

  const { lab, text } = work.backups.find((backup) => backup.lab.startsWith('two-files@'))!;
  expect(work).toMatchObject({
    name: 'Student A',
    open: lab,
    marks: { [lab]: { met: 1, of: 2, best: { points: 3, of: 4 } } },
    page: { syllabus: { 'course.yaml': expect.stringContaining('My course') } },
  });

  expect(await machinesOf(parseWorld(text)).run('node1', 'cat /root/three')).toBe('kept\n');
});
