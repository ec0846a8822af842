import { readAnswerKey } from '../../drills/answer-key';
import { chooseDrill, type Wish } from '../../drills/choose';
import { codeOf } from '../../drills/code';
import { debriefOf } from '../../drills/debrief';
import { EDITION } from '../../drills/edition';
import type { LessonWish } from '../../drills/lesson-code';
import { builtInCauses } from '../../drills/library';
import { linkedLab } from '../../drills/linked-lab';
import { codeOfSet } from '../../drills/set-code';
import { labOfStudent } from '../../drills/student-lab';
import { requireUnlocked } from '../../kernel/locks';
import { RELEASE } from '../../kernel/release';
import { toolSetOf } from '../../kernel/tool-set';
import { LabError } from '../../lab/format/problem';
import type { World } from '../../world/world';
import { orRefused } from '../class/refusal';
import { reproduceRun, watchdog } from '../class/reproduce-run';
import { type Run, runOf } from '../class/run';
import type { Engine } from '../engine';
import { seedOf } from '../labs/lab-switching';
import { releaseOf } from '../replay/input-log';
import { stageOf } from '../replay/stage-of';
import { crmDialogues } from './crm-dialogues';
import { prepareDrill } from './prepare';
import { taskAnswersOf } from './task-requests';
import { endWarmUp, warmUp } from './warm-up';

/**
 * Another release installs its machines differently, and a comparison with today's start would blame that on the student.
 * Null if the run can't be replayed.
 */
async function replayIfUpdated(engine: Engine, run: Run, world: World): Promise<World | null> {
  if (run.legs.every((leg) => releaseOf(leg) === RELEASE)) return world;
  const options = { stage: stageOf(engine, engine.options.factory), recorded: { verdicts: {} }, observe: () => ({}) };
  const replayed = await orRefused(() => reproduceRun(run, '', { ...options, watchdog: watchdog() }));
  return 'refused' in replayed ? null : replayed.closed;
}

function answersOf(engine: Engine) {
  const answerKey = async () =>
    engine.lab === null || engine.policy.isSealed
      ? null
      : readAnswerKey((await engine.labSession.catalogue.files?.(engine.lab)) ?? {});
  return {
    /** The code of a new drill. `avoid` lists causes that the student has had lately. */
    async draw(wish: Wish, avoid: readonly string[]) {
      const library = builtInCauses();
      const fresh = library.filter(({ id }) => !avoid.includes(id));
      const hasChoice = fresh.some(({ topic }) => topic === (wish.topic ?? topic));
      const cause = library.find(({ id }) => id === wish.cause)?.id;
      return codeOf(chooseDrill(hasChoice ? fresh : library, { ...wish, cause }));
    },
    drawForLesson: async (wish: LessonWish) => (await import('../../drills/lesson-code')).lessonCode(wish),
    drawSet: async (wish: Wish) => codeOfSet({ ...wish, edition: EDITION }),
    ...taskAnswersOf(engine),
    warmUp,
    prepare: (code: string) => prepareDrill(engine, code),
    /** `ticket` can be read while the cluster is built. */
    async files(code: string, student?: string) {
      endWarmUp();
      try {
        const files = await linkedLab(code);
        const own = await labOfStudent(files, seedOf(student));
        return { files, ticket: { ko: own['ko.md'] ?? '', en: own['en.md'] ?? '' } };
      } catch (error) {
        if (!(error instanceof LabError)) throw error;
        return { problems: error.problems };
      }
    },
    /** Null unless the open lab is a drill. `code` is null if no link can name it, as with an instructor's own causes. */
    async summary() {
      const key = await answerKey();
      if (!key) return null;
      const known = builtInCauses().map(({ id }) => id);
      const causes = key.causes.map(({ id, topic }) => ({ id, topic }));
      return {
        code: causes.every(({ id }) => known.includes(id)) ? key.code : null,
        difficulty: key.difficulty,
        causes,
      };
    },
    /** Until the exam is passed, the debrief is one more hint. */
    async debrief(isPassed: boolean) {
      const { lab, world } = engine;
      if (!isPassed) requireUnlocked(world, 'hints');
      const key = await answerKey();
      const run = runOf(engine.timeline.log.moment);
      const registry = await engine.labSession.catalogue.registry?.();
      if (!key || !registry || lab === null) return null;
      if (!isPassed) engine.persistence.progress.amend(lab, { gaveUp: true });

      const { world: start } = await engine.startWorlds.of(lab, '', run?.start.seed, toolSetOf(world));
      const comparable = run ? await replayIfUpdated(engine, run, world) : world;
      return debriefOf(await registry.catalogue.lab(lab), key, start, world, comparable, await crmDialogues(engine));
    },
  };
}

/** The requests behind the protocol's single `drill` request. This module is loaded on demand. */
export type DrillRequests = ReturnType<typeof answersOf>;

export function answerDrill(engine: Engine, [name, ...params]: readonly unknown[]): Promise<unknown> {
  return (answersOf(engine)[name as keyof DrillRequests] as (...params: unknown[]) => Promise<unknown>)(...params);
}
