import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { grade } from '../../../src/lab/grading/goals';
import { scoreOf, topicScores } from '../../../src/lab/grading/score';
import { settle } from '../../../src/lab/grading/settle';
import { play } from '../../../src/lab/prover/play';
import type { World } from '../../../src/world/world';

const loaded = await labCatalogue().load('mock-exam');
const { lab } = loaded;
const start = await loaded.start(1);
const verdictsOf = async (world: World) => grade(lab, await settle(lab, world));

test('untouched machines earn no partial credit', async () => {
  expect(scoreOf(lab.goals, await verdictsOf(start), [], null, lab.passMark)).toEqual({
    points: 0,
    of: 100,
    passed: false,
  });
}, 120_000);

test('what only worked until the restart loses its points', async () => {
  const end = (await play(lab, start, lab.nearMisses[0]!.steps)).at(-1)!;
  const before = await grade({ ...lab, gradeAfterRestart: false }, end);
  const earned = (verdicts: typeof before) =>
    topicScores(lab, verdicts).flatMap(({ id, points }) => (points > 0 ? `${id} ${points}` : []));
  expect(earned(before)).toEqual(['cluster 10', 'quorum 8', 'iscsi 9']);
  expect(earned(await verdictsOf(end))).toEqual(['cluster 2.5', 'iscsi 3']);
}, 120_000);

test.each(['ko', 'en'] as const)('the text gives every variable, and the points of each topic (%s)', (language) => {
  const text = lab.files[`${language}.md`]!;
  expect([...lab.values.keys()].filter((name) => !text.includes(`{{${name}}}`))).toEqual([]);
  const stated = [...text.matchAll(/^## \d+\. (.*) \((\d+)/gm)].map(([, title, points]) => [title, Number(points)]);
  expect(stated).toEqual(topicScores(lab, []).map(({ title, of }) => [title[language], of]));
});
