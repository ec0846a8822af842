// A student types a whole edition into terminals, and goes on from each part to the next with the same machines.
import { expect, test } from 'vitest';
import { Typist } from '../../../bench/steps/typist';
import { labCatalogue } from '../../../src/cli/labs';
import { runOf } from '../../../src/engine/class/run';
import { goOn } from '../../../src/engine/steps/requests';
import type { Lab, Script } from '../../../src/lab/format/model';
import { grade } from '../../../src/lab/grading/goals';

const course = labCatalogue();
const PAUSE_MS = 60_000;

async function typeSolution(typist: Typist, lab: Lab): Promise<void> {
  for (const { machine, command } of (lab.solutions[0] as Script).steps) {
    await typist.type(machine, command);
    await typist.latch(lab);
  }
  await typist.wait(PAUSE_MS);
  await typist.latch(lab);
}

test.each(['whole-course', 'whole-course-2025'])(
  '%s: every goal is met and every test passed, without a checkpoint',
  { timeout: 1_800_000 },
  async (edition) => {
    const ids = course.parts.filter(({ of }) => of === edition).map(({ id }) => id);
    const typist = new Typist();
    const { engine } = typist;
    await typist.open(ids[0] as string);

    for (const id of ids) {
      if (id !== ids[0]) expect(await goOn(engine, id), id).toEqual([]);
      await engine.labLoaded();

      const lab = await course.lab(id);
      await typeSolution(typist, lab);
      const open = (await grade(lab, engine.world)).filter(({ verdict }) => verdict !== 'met');
      expect.soft(open, id).toEqual([]);
      if (lab.exam.length === 0) continue;

      const { passed, faults } = await engine.exam();
      const failed = faults.filter(({ verdict }) => verdict !== 'passed').map(({ id, detail }) => [id, detail]);
      expect.soft({ passed, failed }, id).toEqual({ passed: true, failed: [] });
    }

    const earlier = runOf(engine.timeline.log.moment)?.start.earlier;
    expect(earlier?.map(({ start }) => start.lab)).toEqual(ids.slice(0, -1));
  },
);
