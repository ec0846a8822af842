import type { Engine, EngineOptions } from './engine';
import { type FromEngine, isUserAction, type RequestName, type Requests, type ToEngine } from './protocol';

type Answers = { [N in RequestName]: (params: Requests[N]['params']) => Promise<Requests[N]['answer']> };

/** Implements the protocol for an engine: passes the page's messages to it, and sends back the answers. */
export class EngineHost {
  readonly #engine: Engine;
  readonly #answers: Answers;
  readonly #send: (message: FromEngine) => void;

  constructor(engine: Engine, options: Pick<EngineOptions, 'factory' | 'store'>, send: (message: FromEngine) => void) {
    this.#engine = engine;
    this.#send = send;
    this.#answers = answersOf(engine, options);
  }

  async receive(message: ToEngine): Promise<void> {
    if (isUserAction(message)) {
      this.#engine.persistence.noteAction();
      // The user expects to see the effect, which exam playback would hide.
      this.#engine.labSession.endPlayback();
    }
    if ('notice' in message) {
      this.#engine.notice(message.notice);
      return;
    }
    const { id, request, params } = message;
    try {
      const answer = await (this.#answers[request] as (params: unknown) => Promise<unknown>)(params);
      this.#send({ answerTo: id, answer });
    } catch (error) {
      this.#send({ answerTo: id, error: error instanceof Error ? error.message : String(error) });
    }
  }
}

function answersOf(engine: Engine, { factory, store }: Pick<EngineOptions, 'factory' | 'store'>): Answers {
  /** For requests that have no result. */
  const done = (act: () => void | Promise<void>) => async () => {
    await act();
    return null;
  };
  const importedLabs = async () => {
    await started;
    return new (await import('./persistence/imported-labs')).ImportedLabs(engine, store);
  };
  let started: Promise<unknown> | null = null;
  return {
    start: ({ language, lab, fresh }) => {
      engine.language = language;
      const starting = engine.start(lab, fresh);
      started = starting;
      return starting;
    },
    // The page requests its first terminal before the world has loaded.
    'terminal.open': ({ terminal, machine, columns, rows }) =>
      done(async () => {
        await started;
        await engine.openTerminal(terminal, machine, columns, rows);
      })(),
    'terminal.close': ({ terminal }) => done(() => engine.act(() => engine.terminals.close(terminal)))(),
    speed: ({ speed }) => done(() => engine.setSpeed(speed))(),
    step: done(() => engine.step()),
    fault: (request) => engine.fault(request),
    visit: async (visit) => (await import('./terminals/page-loads')).answerVisit(engine, visit),
    undo: done(() => engine.undo()),
    look: ({ branch, time }) => done(() => engine.look(branch, time))(),
    fork: done(() => engine.fork()),
    courses: async () => engine.timeline.histories(engine.world),
    glance: async ({ branch, time }) => (await import('./timeline/view-at')).snapshotAt(engine, branch, time),
    share: async () => (await import('./replay/shared-run')).shareRun(engine),
    replay: async ({ run }) => (await import('./replay/shared-run')).openRun(engine, run, factory),
    class: async (request) => (await import('./class/requests')).answerClass(await importedLabs(), factory, request),
    reset: done(() => engine.reset()),
    async 'chapter.open'({ chapter }) {
      const { world, start } = await engine.startWorlds.of(null, `after-${chapter}`);
      await engine.replace(world, 'reset', { start });
      return null;
    },
    'lab.open': ({ lab }) =>
      done(async () => {
        // A link may name any lab. An unknown one is ignored, as it is when the page loads.
        if (engine.labSession.catalogue.labs.some(({ id }) => id === lab)) await engine.openLab(lab);
      })(),
    'lab.add': async (params) => (await importedLabs()).add(params),
    'lab.recall': async () => (await importedLabs()).restore(),
    'lab.remove': async ({ lab }) => (await importedLabs()).remove(lab),
    'lab.files': async ({ lab }) => engine.labSession.catalogue.files?.(lab) ?? {},
    'lab.handout': async ({ path }) => engine.labSession.lab?.handout?.(engine.world, path) ?? null,
    'lab.answer': async ({ goal, text }) => (await import('./labs/answer')).answer(engine, goal, text),
    pulse: async () => null,
    save: () => engine.save(),
    'lab.text': async ({ language }) => {
      engine.language = language;
      return engine.labSession.text(language, engine.world);
    },
    'lab.hint': ({ goal, step }) => engine.labSession.hint(engine.world, goal, step),
    'lab.exam': () => engine.exam(),
    'lab.watch': ({ trial }) =>
      done(async () => {
        await engine.look('present', null);
        if (trial !== null) await engine.labSession.playTrial(engine.world, trial);
      })(),
    explain: ({ resource }) => engine.explain(resource),
    quorum: ({ options }) => engine.quorum(options),
    export: async () =>
      (await import('./persistence/world-file')).packWorld(
        await (await importedLabs()).embedLab(engine.simulation.closed()),
      ),
    import: async ({ bytes }) =>
      (await import('./persistence/import-world')).importWorld(bytes, factory, await importedLabs()),
    'broken.export': () => store.read('current'),
    'broken.discard': done(() => engine.discardBroken()),
  };
}
