/** A student who goes through the lab `day`. */
import { expect, onTestFinished } from 'vitest';
import { handIn } from '../../../src/engine/class/hand-in';
import { type Result, resultSchema } from '../../../src/engine/class/result';
import { labCatalogue } from '../../../src/engine/labs/catalogue';
import type { WorldStore } from '../../../src/engine/persistence/world-store';
import { stageOf } from '../../../src/engine/replay/stage-of';
import { simulations } from '../../../src/engine/simulations';
import { Workspace } from '../engine/workspace';
import { dayCatalogue } from './day';

export async function open(store?: WorldStore, changed?: Readonly<Record<string, string>>): Promise<Workspace> {
  const course = dayCatalogue(changed);
  const parts = course.parts.map((part) => ({ id: part.id, title: part.title, world: '', prepared: true, part }));
  const page = await Workspace.open(
    'bare',
    ['node1'],
    store,
    labCatalogue(parts, (id) => course.files(id)),
  );
  onTestFinished(() => page.engine.close());

  if (!store) await page.enter('lab.open', { lab: 'day--notes--slides' });
  return page;
}

export const goOn = (page: Workspace, lab: string) => page.enter('step.goOn', { lab });

/** Through the first step and the second one's slides, with a file that no checkpoint has. */
export async function reachLastExercise(page: Workspace): Promise<void> {
  await page.type(0, 'mkdir notes; echo mine > own');
  await goOn(page, 'day--notes');
  await page.type(0, 'touch notes/today');
  await goOn(page, 'day--address--slides');
  await page.type(0, 'rm -rf notes; touch plan');
  expect(await goOn(page, 'day--address')).toEqual([]);
}

export async function resultOf({ engine }: Workspace): Promise<Result> {
  await engine.labLoaded();
  const { file, refused } = await handIn(engine, stageOf(engine, simulations), 'Student', true);
  expect(refused).toBeNull();
  return resultSchema.parse(JSON.parse(file));
}
