/**
 * Students repair on top of their mistakes, so this proof does too. Whatever then passes a lab is compared with the model
 * solution, by today's review and stress test. Each further weakness must be among the cautions that the student is shown.
 */
import { regressions } from '../../../src/analysis/stress/compare';
import { restedEnd } from '../../../src/explain/changes/other-changes';
import { reportCautions } from '../../../src/explain/changes/report-changes';
import { isToldBy } from '../../../src/explain/changes/tolerated';
import { experiment } from '../../../src/explain/work/experiment';
import type { Replay } from '../../../src/explain/work/replay';
import { lastingChanges } from '../../../src/lab/effects/lasting';
import type { Lab, Script } from '../../../src/lab/format/model';
import { flushed } from '../../../src/lab/grading/flush';
import { grade, unmetRequiredGoals } from '../../../src/lab/grading/goals';
import { unwatched } from '../../../src/lab/grading/invariants';
import { furtherWeaknesses } from '../../../src/lab/grading/weaknesses/further';
import { failedTrial } from '../../../src/lab/prover/play';
import type { World } from '../../../src/world/world';
import { followsFrom } from './consequences';
import { isRaceOf } from './races';
import { replayOf, withCardRepairs, wrongAttempts } from './routes';

interface Judgement {
  readonly passes: boolean;
  /** The ids of the further weaknesses of passing work that a caution tells, and the optional goals that do. */
  readonly told: readonly string[];
  /** The descriptions of the others. */
  readonly untold: readonly string[];
}

export interface RouteResult extends Judgement {
  readonly attempt: string;
  readonly route: 'cards' | 'solution';
}

async function passes(work: Replay): Promise<boolean> {
  const end = await work.end();
  return unmetRequiredGoals(work.lab, await grade(work.lab, end)).length === 0 && !(await failedTrial(work.lab, end));
}

async function judge(work: Replay, model: Replay): Promise<Judgement> {
  if (!(await passes(work))) return { passes: false, told: [], untold: [] };

  // As in the lab's test, a file that has just been written is no weakness.
  const end = await flushed(await restedEnd(work));
  const solved = await flushed(await restedEnd(model));
  const { cautions } = await reportCautions(work, work.start);

  const further = await furtherWeaknesses(end, solved);
  const told = further.flatMap(({ id }) => (isToldBy(cautions, id) ? id : []));
  const untold = further.flatMap(({ id, text }) => (told.includes(id) ? [] : `${id}: ${text.en}`));

  const tested = unwatched(end);
  for await (const regression of regressions(unwatched(solved), tested, { review: false })) {
    const isKnown = (await followsFrom(told, regression, tested)) || (await isRaceOf(unwatched(solved), regression));
    if (!isKnown) untold.push(regression.text.en);
  }

  return { passes: true, told, untold };
}

async function openGoals(work: Replay): Promise<string[]> {
  const verdicts = await grade(work.lab, await work.end());
  return verdicts.flatMap(({ goal, verdict }) => (verdict === 'met' ? [] : goal));
}

/** A lab may accept a mistake on purpose, such as one of the slides, and tell it by an optional goal that stays open. */
async function withOpenGoals(judgement: Judgement, work: Replay, mistake: Replay, model: Replay): Promise<Judgement> {
  const left = await openGoals(mistake);
  const open = (await openGoals(work)).filter((goal) => left.includes(goal));
  if (open.length === 0 || !(await passes(mistake))) return judgement;

  // The goal tells only what the mistake itself does, not what a repair adds to it.
  const own = await judge(mistake, model);
  const untold = judgement.untold.filter((text) => !own.untold.includes(text));

  return { passes: true, told: [...judgement.told, ...open.map((goal) => `the open goal ${goal}`)], untold };
}

/** Many routes end alike, and a test and a stress test take far longer than a script. */
async function outcomeKey(work: Replay): Promise<string> {
  const end = await restedEnd(work);
  const changes = lastingChanges(work.start, end).map(({ id, now, boot }) => JSON.stringify([id, now, boot]));

  return JSON.stringify([changes.sort(), end.lab?.answers, Object.keys(end.lab?.reached ?? {})]);
}

/** Plays each wrong attempt with its cards' repairs, and with the first solution behind it. */
export async function* proveRepairs(
  lab: Lab,
  start: World,
  attempts: readonly Script[] = wrongAttempts(lab),
): AsyncGenerator<RouteResult> {
  const solution = lab.solutions[0]?.steps ?? [];
  const model = await replayOf(lab, start, solution);
  const judged = new Map<string, Judgement>([[await outcomeKey(model), { passes: true, told: [], untold: [] }]]);

  for (const mistake of attempts) {
    const routes = [
      ['cards', await withCardRepairs(lab, start, mistake)],
      ['solution', [...mistake.steps, ...solution]],
    ] as const;

    for (const [route, steps] of routes) {
      // After the mistake, a fault of the solution may have nothing left to strike.
      const work = steps && (await experiment(null, () => replayOf(lab, start, steps)));
      if (!work) continue;

      const key = await outcomeKey(work);
      const judgement = judged.get(key) ?? (await judge(work, model));
      judged.set(key, judgement);

      const isUntold = judgement.untold.length > 0;
      const final = isUntold
        ? await withOpenGoals(judgement, work, await replayOf(lab, start, mistake.steps), model)
        : judgement;
      yield { attempt: mistake.file, route, ...final };
    }
  }
}
