import { expect, test } from 'vitest';
import { readLabFiles } from '../../src/cli/labs';
import { LAB_FORMAT } from '../../src/lab/format/highest-format';
import type { Script } from '../../src/lab/format/model';
import { readLab } from '../../src/lab/format/read-lab';
import { grade } from '../../src/lab/grading/goals';
import { settle } from '../../src/lab/grading/settle';
import { play } from '../../src/lab/prover/play';
import { labWorld } from '../../src/lab/worlds/lab-world';
import type { World } from '../../src/world/world';

const FILES = readLabFiles('test/cases/one-judge/no-format');
const FORMATS = Array.from({ length: LAB_FORMAT }, (_, at) => `format: ${at + 1}`);

const labWith = (line: string) => readLab(null, { ...FILES, 'lab.yaml': `${line}\n${FILES['lab.yaml']}` });

async function endsOf(enforcesLabels: boolean) {
  const lab = labWith(`enforcesLabels: ${enforcesLabels}`);
  const start = await labWorld(lab, 1, () => Promise.reject());
  const endOf = async ({ steps }: Script) => settle(lab, (await play(lab, start, steps)).at(-1) as World);

  return { solved: await endOf(lab.solutions[0] as Script), cheated: await endOf(lab.nearMisses[0] as Script) };
}

// The starts of all formats differ only in this, so each script is played twice.
const withLabels = await endsOf(true);
const withoutLabels = await endsOf(false);

test.each(['# no format', ...FORMATS])('overwriting curl serves no page: %s', async (line) => {
  const lab = labWith(line);
  const { solved, cheated } = lab.enforcesLabels ? withLabels : withoutLabels;

  expect(await grade(lab, solved)).toMatchObject([{ verdict: 'met' }]);
  expect(await grade(lab, cheated)).toMatchObject([{ verdict: 'unmet' }]);
});
