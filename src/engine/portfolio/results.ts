import { entryOf } from '../../kernel/records';
import { awaitsGrading } from '../../lab/grading/display';
import { covers, rankOf, scoreOf } from '../../lab/grading/score';
import { readAs } from '../class/code';
import { resultSchema, sealed, withTest } from '../class/result';
import { runOf } from '../class/run';
import { type Author, cleanName, resultsOf } from '../class/work-results';
import type { Engine } from '../engine';
import { isOutdated } from '../exam/tested-work';
import { ignoreStorageError } from '../persistence/imported-labs';
import { examineeOf } from '../persistence/marks';
import { migrateStored } from '../persistence/migrate-stored';
import type { KeptResult, WorldStore } from '../persistence/world-store';
import { labIdOf } from '../replay/lab-stage';
import type { Stage } from '../replay/stage';
import { isSlides, partNamed } from '../steps/whereabouts';
import { earlierAttempts, hasWork, isExamUnderWay, type LabWork } from './lab-work';

/** Between attempts with equal goals, a passed test decides. Running every lab's test again would take minutes. */
const PASSED_TEST = 1e-6;

/** Of a result that was made before the student was asked for their name. */
export const NO_NAME = '';

interface Attempt extends Pick<LabWork, 'world' | 'running' | 'moment' | 'graded'> {
  readonly isChallenge?: boolean;
  readonly sittings?: number;
  readonly isTested?: boolean;
  readonly exam?: LabWork['exam'];
  readonly gaveUp?: true;
}

/** The results of a lab's attempts that can be handed in, oldest first. A higher score that was lost again precedes them. */
export async function gradeAttempts(
  engine: Engine,
  stage: Stage,
  id: string,
  state: LabWork,
  author: Author,
): Promise<KeptResult[]> {
  const { progress } = engine.persistence;
  if (isSlides(stage.labs.labs, id)) return [];
  // A result has verdicts, which would help in an exam that is still running.
  if (isExamUnderWay(engine, id, state)) return [];
  const mark = entryOf(progress.marks, id);
  // A step's result is kept when it passes. Work since that test must not replace it, for it may be the next slides'.
  const isPart = partNamed(stage.labs.labs, id) !== undefined;
  const exam = isPart && state.exam && isOutdated(state.exam, { all: state.undo }) ? null : state.exam;
  const attempts = [
    ...earlierAttempts(state).map((step) => ({
      world: stage.factory.without(migrateStored(step)),
      moment: step.moment,
      isChallenge: mark?.challenge,
      isTested: !isPart && mark?.examPassed,
    })),
    { ...state, exam, isChallenge: mark?.attempt === 'challenge', isTested: exam?.passed },
  ];
  const sittings = progress.sittings(id, examineeOf(state.learner, state.world));
  const results: KeptResult[] = [];
  const grade = async (attempt: Attempt) =>
    (await gradeAttempt(stage, id, { ...attempt, gaveUp: mark?.gaveUp, sittings }, author)).map((result) => ({
      lab: id,
      learner: state.learner,
      ...result,
    }));
  for (const attempt of attempts) results.push(...(await grade(attempt)));

  const highScores = engine.highScores.find(id, state.learner);
  for (const high of highScores) {
    if (results.some(({ rank }) => covers(rank, high.rank))) continue;
    const { world, moment, mode } = high;
    const closed = stage.factory.without(world);
    results.unshift(...(await grade({ world: closed, running: world, moment, isChallenge: mode === 'challenge' })));
  }
  for (const high of highScores) engine.highScores.forget(high);
  return results;
}

async function gradeAttempt(stage: Stage, id: string, attempt: Attempt, author: Author) {
  const { world, running = world, moment, isChallenge, isTested, exam, gaveUp, sittings } = attempt;
  const run = moment && hasWork(attempt) && runOf(moment);
  if (!run || run.start.shared || labIdOf(run.start.lab ?? '') !== labIdOf(id)) return [];
  const display = (await stage.lab(world))?.display?.(world);
  if (!display || awaitsGrading(display)) return [];

  const mode = isChallenge ? 'challenge' : 'guided';
  const work = { world: running, closed: world, run, mode, gaveUp, sittings, graded: attempt.graded } as const;
  const graded = await resultsOf(work, stage, author);
  // Reversed, so that the first wins a tie.
  return graded.toReversed().map(({ result, lab, verdicts }) => ({
    rank: rankOf(scoreOf(lab.goals, verdicts)) + (isTested ? PASSED_TEST : 0),
    attempt: result.attempt,
    // The student may have repaired a failure since the last test, so that outcome stays unknown.
    text: JSON.stringify(exam?.passed ? withTest(result, exam) : result),
  }));
}

/** Each costs the instructor a replay. */
const RESULTS_KEPT = 10;

export const byRank = (a: KeptResult, b: KeptResult) => a.rank - b.rank;

/**
 * Of results in the order in which they were made, those that may count: each group's best, and the later one of equals. Of an
 * attempt at an imported lab, later and worse ones stay too, since a corrected goal may ask for just what undid the old one.
 */
export function bestOf(results: readonly KeptResult[], groupOf: (result: KeptResult) => string): KeptResult[] {
  return [...Map.groupBy(results, groupOf).values()].flatMap((group) => {
    const isReplaced = ({ attempt, rank }: KeptResult, at: number) =>
      group.some(
        (other, place) =>
          other.attempt === attempt &&
          (place > at ? covers(other.rank, rank) : !attempt && other.rank > rank && covers(other.rank, rank)),
      );
    const kept = group.filter((result, at) => !isReplaced(result, at));

    const highest = kept.toSorted(byRank).slice(-RESULTS_KEPT);
    return kept.filter((result) => highest.includes(result));
  });
}

/** Work that is graded again keeps its first result, and so its date. */
function isRepeated(result: KeptResult, known: KeptResult): boolean {
  const contentOf = ({ text }: KeptResult) => JSON.stringify({ ...JSON.parse(text), date: '', seal: '' });
  return (
    result.lab === known.lab &&
    result.learner === known.learner &&
    result.rank === known.rank &&
    contentOf(result) === contentOf(known)
  );
}

/** Stores each learner's best results of each lab, and returns them all. */
export async function keepResults(store: WorldStore, added: readonly KeptResult[]): Promise<KeptResult[]> {
  const stored = (await ignoreStorageError(store.read('results'))) ?? [];
  const news = added.filter((result) => !stored.some((known) => isRepeated(result, known)));
  const results = bestOf([...stored, ...news], ({ lab, learner }) => `${lab} ${learner}`);
  await ignoreStorageError(store.write({ results }));
  return results;
}

/** Adds results from another computer, which may be older than this one's. Of equal ones, the longer has more work. */
export async function mergeResults(store: WorldStore, others: readonly KeptResult[]): Promise<void> {
  const kept = await keepResults(store, []);
  const isKnown = ({ lab, learner, attempt, rank, text }: KeptResult) =>
    kept
      .filter((own) => own.lab === lab && own.learner === learner && own.attempt === attempt)
      .some((own) => covers(own.rank, rank) && own.text.length >= text.length);
  await keepResults(
    store,
    others.filter((result) => !isKnown(result)).sort((a, b) => byRank(b, a)),
  );
}

/** A result that was made under another name is marked like work from a backup, so the instructor is told. */
export function signed(kept: KeptResult, author: Author): KeptResult {
  const result = readAs(resultSchema, kept.text);
  const name = cleanName(author.name);
  const isRenamed = result.name !== NO_NAME && result.name !== name;
  const run = result.run && isRenamed ? { ...result.run, start: { ...result.run.start, restored: true } } : result.run;
  return { ...kept, text: JSON.stringify(sealed({ ...result, ...author, name, run })) };
}
