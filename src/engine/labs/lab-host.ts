import type { LabHost } from '../../lab/lab-command';
import type { EngineContext } from '../context';
import { pendingWorkIn } from '../exam/pending-work';
import { showHint } from './attempt';

/** Connects the `lab` command in a terminal to the engine. */
export function labHostOf(engine: EngineContext): LabHost {
  const { labSession } = engine;
  return {
    get language() {
      return engine.language;
    },
    get labs() {
      return labSession.catalogue.labs.filter(({ part }) => !part);
    },
    get open() {
      return labSession.lab;
    },
    get realTimeLeft() {
      const { endsAt } = engine.examClock;
      return endsAt === undefined ? undefined : endsAt - Date.now();
    },
    get withheld() {
      return engine.examClock.loggedWithheld;
    },
    pendingWork: () => pendingWorkIn(engine.simulation.processes),
    loaded: () => engine.labLoaded(),
    grade: async () => (await labSession.lab?.grade(engine.world)) ?? [],
    hint: (goal, step) => showHint(engine, goal, step, true),
    start: (id) => engine.expect(id === engine.lab ? engine.reset() : engine.openLab(id)),
    reset: () => engine.expect(engine.reset()),
  };
}
