/*
 * `node tools/run.mjs bench/grading.ts --baseline CHECKOUT [--only ID,…]`: the processor time of opening a task, against a drill,
 * and of the tests of the course's exercises, against the last release.
 */

import { execFileSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { Figure } from '../src/cli/bench/figure';
import { labIds } from '../tools/lab-ids';
import { openingFigures } from './grading/opening';
import { AS_QUICK } from './last-release';
import { report } from './report';

function testTimes(checkout: string, labs: readonly string[]): number[] {
  const folder = mkdtempSync(resolve(checkout, 'bench/times-'));
  try {
    const script = join(folder, 'test-times.ts');
    copyFileSync('bench/grading/test-times.ts', script);
    return JSON.parse(
      execFileSync(process.execPath, ['tools/run.mjs', script, ...labs], { cwd: checkout, encoding: 'utf8' }),
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function testFigure(baseline: string, only?: string): Figure {
  const isExercise = (lab: string) => /^exercise: ex/m.test(readFileSync(`labs/${lab}/lab.yaml`, 'utf8'));
  const labs = only?.split(',') ?? labIds().filter((lab) => isExercise(lab) && existsSync(join(baseline, 'labs', lab)));

  const own = testTimes('.', labs);
  const earlier = testTimes(baseline, labs);
  for (const [at, lab] of labs.entries()) console.log(lab, JSON.stringify({ ms: own[at], before: earlier[at] }));

  const sum = (times: readonly number[]) => times.reduce((total, ms) => total + ms, 0);
  return {
    name: `the tests of ${labs.length} labs`,
    unit: '× the baseline',
    value: sum(own) / sum(earlier),
    limit: AS_QUICK,
  };
}

const { values } = parseArgs({ options: { baseline: { type: 'string' }, only: { type: 'string' } } });
if (values.baseline === undefined) throw new Error('Give --baseline.');

report([testFigure(values.baseline, values.only), ...(await openingFigures())]);
