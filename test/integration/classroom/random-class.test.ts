import { test } from 'vitest';
import { type Grader, localGrader, type Outcome } from '../../../src/cli/grade/graders';
import { memoize } from '../../../src/kernel/memoize';
import { RELEASE_ONLY, sampleSizes } from '../../../src/kernel/test-runs';
import { labRevision } from '../../../src/lab/format/revision';
import { realComputer } from './computer';
import { modelComputers } from './model-computer';
import { RandomClass } from './random-class';

const TIMEOUT_MS = 1_800_000;

/** Replays each run once for each revision that grades it. */
function cachingGrader(): Grader {
  const grader = localGrader();
  const outcomes = new Map<string, Outcome>();
  const revisionOf = memoize((files: string) => labRevision(JSON.parse(files)), 100);
  return {
    close: grader.close,
    async grade(task, ...rest) {
      const { run: input, revision } = JSON.parse(task.text);
      const isKept = task.earlier?.some((files) => revisionOf(JSON.stringify(files)) === revision);
      const run = JSON.stringify([input, revisionOf(JSON.stringify(task.files)), isKept]);
      const outcome = outcomes.get(run) ?? (await grader.grade(task, ...rest));
      outcomes.set(run, outcome);
      return outcome;
    },
  };
}

for (const { size, options } of sampleSizes(10, 1_000))
  test(`no grade is lost in ${size} classes with random faults`, { ...options, timeout: TIMEOUT_MS }, async () => {
    const computers = await modelComputers();
    const grader = cachingGrader();
    for (let seed = 1; seed <= size; seed++) await new RandomClass(seed, computers, grader).play();
  });

for (const seed of [1, 2, 3])
  test(`no grade is lost on real engines, seed ${seed}`, { ...RELEASE_ONLY, timeout: TIMEOUT_MS }, () =>
    new RandomClass(seed, realComputer, cachingGrader()).play(),
  );
