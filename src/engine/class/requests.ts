import { LabError } from '../../lab/format/problem';
import type { World } from '../../world/world';
import { LECTURERS_CLUSTER } from '../clusters/names';
import { openWorld } from '../clusters/switching';
import type { Engine } from '../engine';
import { changeLearner } from '../labs/learners';
import type { ImportedLabs } from '../persistence/imported-labs';
import type { SimulationFactory } from '../ports';
import { fingerprint } from '../replay/fingerprint';
import { stageOf } from '../replay/stage-of';
import { earlierScore } from './earlier-score';
import { handIn } from './hand-in';
import { type Lecture, readLecture, recordLecture } from './lecture';
import { orRefused } from './refusal';
import { resume } from './resume';

const followed = new WeakMap<Engine, Lecture>();

function answersOf(importedLabs: ImportedLabs, factory: SimulationFactory) {
  const { engine } = importedLabs;
  const stage = stageOf(engine, factory);
  const worldAfter = (scenes: number): World => {
    const world = followed.get(engine)?.worlds[scenes];
    if (!world) throw new RangeError(`the lecture has no step ${scenes}`);
    return world;
  };
  return {
    lab: async () => engine.lab,
    learner: (name: string, previous?: string) => changeLearner(engine, name, previous),
    handIn: (name: string, rehearsed: boolean, sender: string) => handIn(engine, stage, name, rehearsed, sender),
    earlierScore: (file: string) => earlierScore(stage, file),
    resume: (code: string, isChosen?: boolean) => orRefused(() => resume(engine, stage, code, isChosen)),
    record: () => orRefused(async () => ({ code: await recordLecture(engine, stage) })),
    follow: (code: string, confirmedEnd?: Blob) =>
      orRefused(async () => {
        if (confirmedEnd) await (await import('../steps/end-file')).adoptEnd(confirmedEnd);
        const lecture = await readLecture(code, stage, async (files) => {
          const { problems } = await importedLabs.add({ files });
          if (problems.length > 0) throw new LabError(problems);
        });
        followed.set(engine, lecture);
        if (lecture.lab !== null) await engine.openLab(lecture.lab);
        return { scenes: lecture.scenes, difference: lecture.difference };
      }),
    /** Shows the lecturer's cluster in the picture. The student's own keeps running. */
    async show(scenes: number) {
      const world = worldAfter(scenes);
      await engine.look('present', null);
      engine.labSession.show({
        world,
        view: { trial: '', elapsed: world.now - worldAfter(0).now, over: true },
        leadingTo: () => [],
      });
      engine.wake();
    },
    /** Takes the world without its log, so the lecturer's work cannot be handed in. */
    takeOver(scenes: number) {
      const world = factory.without(worldAfter(scenes));
      const order = { source: `lecture/${fingerprint(JSON.stringify(world))}`, name: LECTURERS_CLUSTER };
      return openWorld(engine, order, { world, label: 'shared run' });
    },
  };
}

/** The requests behind the protocol's single `class` request. This module is loaded on demand. */
export type ClassRequests = ReturnType<typeof answersOf>;

export function answerClass(
  importedLabs: ImportedLabs,
  factory: SimulationFactory,
  [name, ...params]: readonly unknown[],
): Promise<unknown> {
  const answer = answersOf(importedLabs, factory)[name as keyof ClassRequests];
  return (answer as (...params: unknown[]) => Promise<unknown>)(...params);
}
