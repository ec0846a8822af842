import { entryOf } from '../../kernel/records';
import { awaitsGrading } from '../../lab/grading/display';
import { rankOf, scoreOf } from '../../lab/grading/score';
import { readAs } from '../class/code';
import { resultSchema, sealed } from '../class/result';
import { runOf } from '../class/run';
import { type Author, cleanName, resultsOf } from '../class/work-results';
import type { Engine } from '../engine';
import { ignoreStorageError } from '../persistence/imported-labs';
import { migrateStored } from '../persistence/migrate-stored';
import type { KeptResult, WorldStore } from '../persistence/world-store';
import { labIdOf } from '../replay/lab-stage';
import type { Stage } from '../replay/stage';
import { earlierAttempts, hasWork, type LabWork } from './lab-work';

/** Between attempts with equal goals, a passed test decides. Running every lab's test again would take minutes. */
const PASSED_TEST = 1e-6;

/** The results of a lab's attempts that can be handed in, oldest first. */
export async function gradeAttempts(
  engine: Engine,
  stage: Stage,
  id: string,
  state: LabWork,
  author: Author,
): Promise<KeptResult[]> {
  const { progress } = engine.persistence;
  // A result has verdicts, which would help in an exam that is still running.
  if (progress.hasExamAt(id, Date.now())) return [];
  const mark = entryOf(progress.marks, id);
  const attempts = [
    ...earlierAttempts(state).map((step) => ({
      world: stage.factory.without(migrateStored(step)),
      moment: step.moment,
      isChallenge: mark?.challenge,
      isTested: mark?.examPassed,
    })),
    { ...state, isChallenge: mark?.attempt === 'challenge', isTested: state.exam?.passed },
  ];
  const results: KeptResult[] = [];
  for (const { world, moment, isChallenge, isTested } of attempts.filter(hasWork)) {
    const run = moment && runOf(moment);
    if (!run || run.start.shared || labIdOf(run.start.lab ?? '') !== labIdOf(id)) continue;
    const display = (await stage.lab(world))?.display?.(world);
    if (!display || awaitsGrading(display)) continue;
    const graded = await resultsOf(
      {
        world: (world === state.world && state.running) || world,
        closed: world,
        run,
        mode: isChallenge ? 'challenge' : 'guided',
      },
      stage,
      author,
    );
    // Reversed, so that the current revision wins a tie.
    for (const { result, lab, verdicts } of graded.toReversed()) {
      const rank = rankOf(scoreOf(lab.goals, verdicts)) + (isTested ? PASSED_TEST : 0);
      results.push({ lab: id, learner: state.learner, rank, text: JSON.stringify(result) });
    }
  }
  return results;
}

/** Of equal results, the later one is the best. */
export function bestOf(results: readonly KeptResult[], groupOf: (result: KeptResult) => string): KeptResult[] {
  return [...new Map(results.toSorted((a, b) => a.rank - b.rank).map((result) => [groupOf(result), result])).values()];
}

/** Stores each learner's best result of each lab, and returns them all. */
export async function keepResults(store: WorldStore, added: readonly KeptResult[]): Promise<KeptResult[]> {
  const stored = (await ignoreStorageError(store.read('results'))) ?? [];
  const results = bestOf([...stored, ...added], ({ lab, learner }) => `${lab} ${learner}`);
  await ignoreStorageError(store.write({ results }));
  return results;
}

/** A result that was made under another name is marked like work from a backup, so the instructor is told. */
export function signed(kept: KeptResult, author: Author): KeptResult {
  const result = readAs(resultSchema, kept.text);
  const name = cleanName(author.name);
  const run =
    result.run && result.name !== name ? { ...result.run, start: { ...result.run.start, restored: true } } : result.run;
  return { ...kept, text: JSON.stringify(sealed({ ...result, ...author, name, run })) };
}
