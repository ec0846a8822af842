import { isTaskCode } from '../drills/address';
import { requireUnlocked } from '../kernel/locks';
import * as clusters from './clusters/requests';
import type { Engine, EngineOptions } from './engine';
import { pendingWorkIn } from './exam/pending-work';
import { commandsOf } from './feeds/public-view';
import { visibleHistories } from './feeds/visible-history';
import { answer } from './labs/answer';
import { showHint, showText } from './labs/attempt';
import { finish } from './labs/finish';
import type { Playback } from './playback/playback';
import { type FromEngine, isUserAction, type RequestName, type Requests, type ToEngine } from './protocol';
import { stampOpenPart } from './steps/stamps';
import { linkedLab } from './steps/whereabouts';

type Answers = { [N in RequestName]: (params: Requests[N]['params']) => Promise<Requests[N]['answer']> };

const ANSWERED_DURING_START: readonly RequestName[] = ['pulse', 'save', 'tab.takeOver', 'drill.ticket'];
/** The page offers these before the lab has been read. */
const NEED_THE_LAB: readonly RequestName[] = [
  'lab.text',
  'lab.hint',
  'lab.answer',
  'lab.handout',
  'lab.finish',
  'lab.exam',
  'reset',
  'class',
];

const CHANGE_THE_WORLD: readonly RequestName[] = [
  'lab.open',
  'lab.add',
  'step.goOn',
  'step.catchUp',
  'site.open',
  'import',
];

/** A merge opens each of its labs in turn. One of these in between would have it put a world into the wrong place. */
const changesWorld = (request: RequestName): boolean =>
  request.startsWith('cluster.') || CHANGE_THE_WORLD.includes(request);

/** These act on a copy that runs, except for an answer, whose effect shows in the lab panel. */
const KEEP_THE_COPY: readonly RequestName[] = ['fault', 'visit', 'file.upload', 'lab.answer'];

/** The time controls act on whatever the stage shows. */
function keepsPlayback(message: ToEngine, playback: Playback | null): boolean {
  const request = 'request' in message ? message.request : null;
  // Undo ends a replay itself. If it found none, it would take back a command.
  if (request === 'undo' || request === 'redo') return true;
  if (request === 'speed' || request === 'step') return playback?.clock !== undefined;
  return request !== null && KEEP_THE_COPY.includes(request) && playback?.inject !== undefined;
}

/** Implements the protocol for an engine: passes the page's messages to it, and sends back the answers. */
export class EngineHost {
  readonly #engine: Engine;
  readonly #answers: Answers;
  readonly #send: (message: FromEngine) => void;
  /** The `start` request, while it is in progress. */
  #starting: Promise<unknown> | null = null;
  /** Settles when the work of a file has been added, or that has failed. */
  #merging: Promise<unknown> | null = null;

  constructor(engine: Engine, options: Pick<EngineOptions, 'factory' | 'store'>, send: (message: FromEngine) => void) {
    this.#engine = engine;
    engine.passWatcher.onPass = async (lab) => (await import('./portfolio/keep-result')).keepResult(engine, lab);
    this.#send = send;
    this.#answers = answersOf(engine, options);
  }

  async receive(message: ToEngine): Promise<void> {
    const handOver = this.#engine.handOver.outcome;
    // The store is now another tab's. This page has to reload before it can go on.
    if (handOver && (await handOver) && !('request' in message && message.request === 'pulse')) return;

    if (isUserAction(message)) {
      void this.#engine.act(() => this.#engine.persistence.noteAction());
      // The user expects to see the effect, which exam playback would hide.
      if (!keepsPlayback(message, this.#engine.labSession.playback)) this.#engine.labSession.endPlayback();
    }
    if ('notice' in message) {
      this.#engine.notice(message.notice);
      return;
    }
    const { id, request, params } = message;
    try {
      // The page is drawn before the world has been downloaded, and its panels ask at once.
      if (this.#starting && !ANSWERED_DURING_START.includes(request)) await this.#starting;
      while (this.#merging && changesWorld(request)) await this.#merging;
      if (NEED_THE_LAB.includes(request)) await this.#engine.labLoaded();
      const answer = (this.#answers[request] as (params: unknown) => Promise<unknown>)(params);
      if (request === 'start') this.#starting = answer;
      if (request === 'portfolio' && (params as readonly unknown[])[0] === 'merge') this.#noteMerge(answer);
      this.#send({ answerTo: id, answer: await answer });
    } catch (error) {
      this.#send({ answerTo: id, error: error instanceof Error ? error.message : String(error) });
    } finally {
      if (request === 'start') this.#starting = null;
    }
  }

  #noteMerge(merge: Promise<unknown>): void {
    const merging = Promise.allSettled([this.#merging, merge]).then(() => {
      if (this.#merging === merging) this.#merging = null;
    });
    this.#merging = merging;
  }
}

function answersOf(engine: Engine, { factory, store }: Pick<EngineOptions, 'factory' | 'store'>): Answers {
  /** For requests that have no result. */
  const done = (act: () => void | Promise<void>) => async () => {
    await act();
    return null;
  };
  const ownSite = () => import('./worlds/own-site');
  const transfers = () => import('./terminals/transfers');
  const importedLabs = async () => new (await import('./persistence/imported-labs')).ImportedLabs(engine, store);
  return {
    start: ({ language, lab, fresh, first, student, tools = 'course' }) => {
      engine.startWorlds.tools = tools;
      engine.language = language;
      return engine.start(lab, fresh, first, student);
    },
    settle: done(() => engine.settle()),
    'terminal.open': ({ terminal, machine, columns, rows }) => engine.openTerminal(terminal, machine, columns, rows),
    'terminal.close': ({ terminal }) => done(() => engine.act(() => engine.terminals.close(terminal)))(),
    'file.upload': async ({ terminal, file }) => (await transfers()).answerUpload(engine, terminal, file),
    'file.download': async ({ terminal, path }) =>
      (await transfers()).download(engine.world, engine.terminals.portOf(terminal)?.shell, path),
    speed: ({ speed }) => done(() => engine.setSpeed(speed))(),
    step: done(() => engine.step()),
    fault: (request) => engine.fault(request),
    customers: async ({ running }) => (await import('./orders/request')).answerCustomers(engine, running),
    visit: async (visit) => (await import('./terminals/page-loads')).answerVisit(engine, visit),
    undo: () => engine.undo(),
    redo: () => engine.redo(),
    'loss.find': async ({ blamed }) => (await import('./timeline/data-loss')).lineOfLoss(engine, blamed),
    'loss.undo': async ({ blamed }) => (await import('./timeline/data-loss')).undoLoss(engine, blamed),
    'line.find': async ({ line }) => (await import('./timeline/way-back')).findWayBack(engine, line),
    'line.undo': async ({ line }) => (await import('./timeline/way-back')).goBackBefore(engine, line),
    look: ({ branch, time }) => done(() => engine.look(branch, time))(),
    stage: (request) => done(() => engine.stage.choose(request))(),
    fork: done(() => engine.fork()),
    commands: async () => commandsOf(engine),
    branches: async () => visibleHistories(engine.world, engine.timeline.histories(engine.world)),
    timers: async () => (await import('./timeline/branch-timers')).branchTimers(engine),
    glance: async ({ branch, time, since }) =>
      (await import('./timeline/view-at')).snapshotAt(engine, branch, time, since),
    share: async () => (await import('./replay/shared-run')).shareRun(engine),
    'run.lab': async ({ run }) => (await import('./replay/shared-run')).labOfRun(run),
    async replay({ run }) {
      await (await importedLabs()).list();
      return (await import('./replay/shared-run')).openRun(engine, run, factory);
    },
    class: async (request) => (await import('./class/requests')).answerClass(await importedLabs(), factory, request),
    drill: async (request) => (await import('./drills/requests')).answerDrill(engine, request),
    'drill.ticket': async ({ code }) =>
      isTaskCode(code)
        ? (await import('./drills/linked-request')).linkedRequest(code)
        : (await import('./drills/linked-ticket')).linkedTicket(code),
    portfolio: async (request) =>
      (await import('./portfolio/requests')).answerPortfolio(await importedLabs(), factory, request),
    sitting: async (request) => (await import('./sittings/requests')).answerSitting(await importedLabs(), request),
    playback: async (request) => (await import('./playback/requests')).answerPlayback(engine, request),
    reset: (params) => done(() => engine.reset(params?.tools))(),
    async 'tools.choose'({ tools }) {
      engine.startWorlds.tools = tools;
      return null;
    },
    'tools.apply': async ({ tools }) => (await import('./worlds/tool-choice')).applyToolSet(engine, tools),
    'chapter.prepare': ({ chapter }) =>
      done(async () => {
        await engine.startWorlds.of(null, `after-${chapter}`);
      })(),
    'chapter.open': (params) => clusters.openStage(engine, params),
    'figure.open': (params) => clusters.openFigure(engine, params),
    'cluster.switch': ({ id }) => clusters.switchTo(engine, id),
    'cluster.rename': (params) => clusters.renameCluster(engine, params),
    'cluster.copy': ({ name }) => clusters.copyCluster(engine, name),
    'cluster.delete': ({ id }) => clusters.deleteCluster(engine, id),
    'site.read': async ({ text }) => (await ownSite()).siteOfText(text),
    'site.preview': async ({ description }) => (await ownSite()).sitePreview(description),
    'site.open': async (site) => (await ownSite()).checked(() => clusters.openSite(engine, site)),
    'site.source': async () => engine.world.ownSite ?? null,
    'rehearsal.open': (plan) => clusters.rehearse(engine, plan),
    'rehearsal.view': async () => (await import('./rehearsal')).rehearsalView(engine.world),
    'lab.open': ({ lab: named, student, avoidsCheckpoint }) =>
      done(async () => {
        const { labs } = engine.labSession.catalogue;
        // The engine may not have been idle since the open part was entered.
        stampOpenPart(engine, 'usedAt');
        const lab = avoidsCheckpoint ? linkedLab(labs, engine.persistence.progress.marks, named) : named;
        // A link may name any lab. An unknown one is ignored, as it is when the page loads.
        if (labs.some(({ id }) => id === lab)) await engine.openLab(lab, student);
        stampOpenPart(engine, 'usedAt');
      })(),
    'step.goOn': async ({ lab }) => (await import('./steps/requests')).goOn(engine, lab),
    'step.catchUp': async (params) => (await import('./steps/requests')).catchUp(engine, params),
    'step.running': async () => (await import('./steps/running')).runningWork(engine),
    'step.text': async ({ lab, language }) => (await engine.labSession.load(lab)).text(language, engine.world),
    'lab.add': async (params) => (await importedLabs()).add(params),
    'lab.recall': async () => (await importedLabs()).restore(),
    'lab.remove': async ({ lab }) => (await importedLabs()).remove(lab),
    'lab.files': async ({ lab }) => engine.labSession.catalogue.files?.(lab) ?? {},
    'lab.handout': async ({ path }) => engine.labSession.lab?.handout?.(engine.world, path) ?? null,
    'lab.answer': ({ goal, text }) => answer(engine, goal, text),
    'tab.takeOver': done(() => engine.options.writeLock?.takeOver()),
    pulse: async () => null,
    save: () => engine.save(),
    'lab.text': ({ language, lab, mode = 'guided' }) => {
      engine.language = language;
      return showText(engine, lab, mode).finally(() => engine.wake());
    },
    'lab.hint': ({ goal, step }) => showHint(engine, goal, step),
    'lab.cancelHint': done(() => engine.explainer?.cancel()),
    'lab.finish': () => finish(engine),
    'lab.runbook': async () => (await import('./labs/runbook')).answerRunbook(engine, engine.options),
    'lab.cancelRunbook': done(async () => (await import('./labs/runbook')).cancelRunbook(engine)),
    'lab.changes': async () => (await import('./labs/changes')).answerChanges(engine),
    'lab.cancelChanges': done(async () => (await import('./labs/changes')).cancelChanges(engine)),
    'lab.closeRecheck': done(() => engine.recheck.markRead()),
    'lab.pendingWork': async () => pendingWorkIn(engine.simulation.processes),
    'lab.exam': async () => {
      const untested = pendingWorkIn(engine.simulation.processes);
      return { ...(await engine.exam()), untested };
    },
    'lab.cancelExam': done(() => engine.labSession.cancelExam()),
    'lab.watch': ({ trial }) =>
      done(async () => {
        await engine.look('present', null);
        if (trial !== null) await (await import('./playback/tile-replays')).playTile(engine, trial);
      })(),
    'stress.world': async () => {
      requireUnlocked(engine.world, 'stress');
      // The test has clients of its own, so the customers' ledger would be wrong in its copies.
      const { orders: _orders, ...world } = await engine.act(() => engine.simulation.closed());
      return world;
    },
    async 'stress.watch'({ world, scenario }) {
      requireUnlocked(engine.world, 'stress');
      await engine.look('present', null);
      await (await import('./stress/replay')).playScenario(engine, world, scenario);
      return null;
    },
    erratum: async ({ outcome, added }) => (await import('./terminals/errata')).answerErratum(engine, outcome, added),
    explain: ({ resource }) => engine.explain(resource),
    quorum: ({ options }) => engine.quorum(options),
    export: async (params) => (await import('./persistence/backup')).packBackup(await importedLabs(), params?.page),
    import: async ({ bytes, name }) =>
      (await import('./persistence/import-world')).importWorld(bytes, factory, await importedLabs(), { name }),
    'broken.export': () => store.read('current'),
    'broken.discard': done(() => engine.discardBroken()),
  };
}
