import { expect, test } from 'vitest';
import { labCatalogue } from '../src/cli/labs';
import { sceneViewOf } from '../src/engine/feeds/scene-view';
import { RELEASE_ONLY } from '../src/kernel/test-runs';
import { stagedIn } from '../src/lab/grading/disasters/stages';
import { aftermath, play } from '../src/lab/prover/play';
import { NOTHING_PLANNED, type Outline, outlineOf, planOf } from '../src/pages/student/outline/tally';
import { locksCauses } from '../src/views/stage/stage-view';

const catalogue = labCatalogue();

/** The scenes of a lab before and after its solution. Null where an outline would give the task away. */
async function scenesOf(id: string) {
  const loaded = await catalogue.load(id);
  const { lab } = loaded;
  const isPuzzle = lab.goals.some(({ checks }) => checks.some(({ behaviour }) => behaviour?.brokenBy));
  // A staged lab leaves the design to the student.
  if (lab.gradeAfterRestart || locksCauses(lab.locked) || isPuzzle || stagedIn(lab.exam).length > 0) return null;
  const start = await loaded.start(1);
  const worlds = await play(lab, start, lab.solutions[0]?.steps ?? []);
  return { start: sceneViewOf(start), end: sceneViewOf(await aftermath(worlds.at(-1) ?? start)) };
}

// Playing every solution is too slow for each build, so `npm run generate` writes the result.
test("the page has the outlines of the labs' solutions", { ...RELEASE_ONLY, timeout: 900_000 }, async () => {
  const lines: string[] = [];
  for (const { id } of catalogue.labs.toSorted((a, b) => (a.id < b.id ? -1 : 1))) {
    const scenes = await scenesOf(id);
    const outline = scenes ? outlineOf(scenes.start, scenes.end) : {};
    if (Object.keys(outline).length > 0) lines.push(`  "${id}": ${JSON.stringify(outline)}`);
  }
  await expect(`{\n${lines.join(',\n')}\n}\n`).toMatchFileSnapshot('../src/pages/student/outline/outlines.json');
});

test('the outline of the first lab is three nodes and an address, which fill in whatever their names', async () => {
  const { start, end } = (await scenesOf('first-cluster')) ?? expect.unreachable();
  const outline: Outline = outlineOf(start, end);
  expect(outline).toEqual({ node: [0, 3], 'resource IPaddr2': [0, 1] });

  const resources = Object.fromEntries(Object.values(end.resources).map((each) => ['mine', { ...each, id: 'mine' }]));
  const address = [{ agent: 'IPaddr2', count: 1 }];
  expect(planOf(outline, start)).toEqual({ ...NOTHING_PLANNED, nodes: 3, resources: address });
  expect(planOf(outline, { ...end, resources: {} })).toEqual({ ...NOTHING_PLANNED, resources: address });
  expect(planOf(outline, { ...end, resources })).toEqual(NOTHING_PLANNED);
});
