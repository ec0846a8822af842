/** How the first two editions draw a paper. */

import type { BaseId } from '../bases';
import type { Cause } from '../cause';
import { builtInCauses } from '../library';
import { drawn } from '../site';
import type { ExamPlan } from './code';
import { needsFencing } from './exam-faults';
import type { Kind } from './kind';
import { broadestPaper, fitsWith, isAlwaysLive, isLive, kindsOn, type Outline, shuffled } from './model-paper';
import { pick } from './task';

// Released exams index these lists, so they must stay as they are. Each of these causes outlasts a restart.
const TAKEOVER_CAUSES = [
  'config-drift',
  'forgotten-ban',
  'http-port-closed',
  'moved-page-label',
  'package-missing',
  'status-page-missing',
  'unit-masked',
];
const FENCING_CAUSES = ['fence-address', 'fence-device-disabled', 'fence-host-map', 'fence-level', 'fence-wrong-plug'];

const SHORT_MINUTES = 5;

const isShort = ({ minutes }: Kind) => minutes <= SHORT_MINUTES;

/** With a student's seed, each task of the plan's own paper is exchanged for one of the same skill and length. */
export function exchangePaper(library: readonly Kind[], plan: ExamPlan, studentSeed?: number): Outline {
  // A practice paper's review has commands, so it must tell nothing about the class's exam of the same seed.
  const modelSeed = studentSeed === undefined ? drawn(plan.seed, 'practice') : plan.seed;
  const { base, model } = broadestPaper(library, { ...plan, seed: modelSeed });
  const pool = kindsOn(library, base);
  const seed = studentSeed === undefined ? plan.seed : drawn(plan.seed, `student ${studentSeed}`);
  const kinds = studentSeed === undefined ? model : exchanged(model, shuffled(pool, seed));

  return { base, kinds, cause: drawCause(kinds, base, seed), seed };
}

function exchanged(model: readonly Kind[], pool: readonly Kind[]): Kind[] {
  const paper = [...model];
  for (const [at, original] of model.entries()) {
    const isAlike = (kind: Kind) =>
      kind.skill === original.skill &&
      isShort(kind) === isShort(original) &&
      (at === 0 ? isAlwaysLive(kind) : !isLive(kind));

    paper[at] = pool.find((kind) => isAlike(kind) && fitsWith(paper.toSpliced(at, 1), kind)) ?? original;
  }
  return paper;
}

function drawCause(kinds: readonly Kind[], base: BaseId, seed: number): Cause {
  const ids = kinds.some(needsFencing) ? TAKEOVER_CAUSES : [...TAKEOVER_CAUSES, ...FENCING_CAUSES];
  const causes = ids.flatMap((id) => builtInCauses().filter((cause) => cause.id === id && cause.bases.includes(base)));

  return pick(seed, 'exam cause', causes);
}
