import { weakMemoize } from '../../kernel/memoize';
import type { BaseId } from '../bases';
import type { Cause } from '../cause';
import { DrillError } from '../drill';
import { builtInCauses } from '../library';
import { drawn } from '../site';
import type { ExamPlan, TaskSkill } from './code';
import type { Kind } from './kind';
import { drawTask, pick, type Task } from './task';

/** One student's paper. */
export interface Exam {
  readonly minutes: number;
  /** The first is the change in service. */
  readonly tasks: readonly [Task, ...Task[]];
  readonly cause: Cause;
}

const EXAM_BASES = ['web', 'pair'] as const;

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

/** Their tasks change the fence devices or are tried by losing nodes, so a fault in fencing would cost their points too. */
const NEED_FENCING: readonly TaskSkill[] = ['membership', 'quorum', 'fencing'];

const FAULT_MINUTES = 10;
/** A task gets this many times its usual minutes, for reading and testing. */
const LEEWAY = 1.25;
const SHORT_MINUTES = 5;
const DRAWS = 24;

const isLive = (kind: Kind) => [kind, ...kind.requirements].some(({ live }) => live !== undefined);
const isAlwaysLive = (kind: Kind) => kind.requirements.every(({ live = kind.live }) => live !== undefined);
const isShort = ({ minutes }: Kind) => minutes <= SHORT_MINUTES;

const claimsOf = weakMemoize((kind: Kind) => [kind.id, ...(kind.touches ?? []), ...(kind.disks ?? [])]);
const fitsWith = (others: readonly Kind[], kind: Kind) =>
  !others.some((other) => claimsOf(other).some((claim) => claimsOf(kind).includes(claim)));

const kindsOn = (library: readonly Kind[], base: BaseId) =>
  library.filter(({ standalone, bases }) => !standalone && bases.includes(base));

/** By a hash of each name, so that the order of the library doesn't matter. */
const shuffled = (kinds: readonly Kind[], seed: number) =>
  kinds.toSorted((x, y) => drawn(seed, `exam ${x.id}`) - drawn(seed, `exam ${y.id}`));

/** The skills that an exam can ask for. */
export const examSkillsOf = (library: readonly Kind[]): TaskSkill[] => [
  ...new Set(EXAM_BASES.flatMap((base) => kindsOn(library, base)).map(({ skill }) => skill)),
];

/**
 * Draws a paper. With a student's seed, each task of the plan's own paper is exchanged for one of the same skill and length, so
 * that the papers of a class weigh the same. Throws DrillError.
 */
export function drawExam(library: readonly Kind[], plan: ExamPlan, studentSeed?: number): Exam {
  const possible = examSkillsOf(library);
  const lacking = plan.skills.find((skill) => !possible.includes(skill));
  if (lacking) throw new DrillError(`no task on ${lacking} fits an exam; these skills do: ${possible.join(', ')}`);

  // A practice paper's review has commands, so it must tell nothing about the class's exam of the same seed.
  const modelSeed = studentSeed === undefined ? drawn(plan.seed, 'practice') : plan.seed;
  const { base, model } = broadestPaper(library, { ...plan, seed: modelSeed });
  const pool = kindsOn(library, base);
  const seed = studentSeed === undefined ? plan.seed : drawn(plan.seed, `student ${studentSeed}`);
  const kinds = studentSeed === undefined ? model : exchanged(model, shuffled(pool, seed));

  const [first, ...others] = kinds.map((kind) => ({ ...drawTask(kind, seed, base), edition: plan.edition }));
  return { minutes: plan.minutes, tasks: [first as Task, ...others], cause: drawCause(kinds, base, seed) };
}

/** An early task may exclude all kinds of another skill. Of several draws, this is the first that has the most chosen skills. */
function broadestPaper(library: readonly Kind[], plan: ExamPlan): { base: BaseId; model: Kind[] } {
  const breadthOf = (model: readonly Kind[]) =>
    plan.skills.filter((skill) => model.some((kind) => kind.skill === skill)).length;

  const draws = Array.from({ length: DRAWS }, (_, at) => {
    const seed = drawn(plan.seed, `draw ${at}`);
    const base = pick(seed, 'exam base', EXAM_BASES);
    return { base, model: modelPaper(shuffled(kindsOn(library, base), seed), plan) };
  });
  return draws.reduce((best, draw) => (breadthOf(draw.model) > breadthOf(best.model) ? draw : best));
}

/** A change in service, then tasks until the time is full, each from the skill that has the fewest so far. */
function modelPaper(pool: readonly Kind[], { skills, minutes }: ExamPlan): Kind[] {
  const wanted = pool.filter(({ skill }) => skills.length === 0 || skills.includes(skill));
  const paper: Kind[] = [];
  const countOf = ({ skill }: Kind) => paper.filter((kind) => kind.skill === skill).length;

  let left = (minutes - FAULT_MINUTES) / LEEWAY;
  let next = [...wanted, ...pool].find(isAlwaysLive);
  while (next) {
    paper.push(next);
    left -= next.minutes;

    const fitting = wanted.filter((kind) => !isLive(kind) && kind.minutes <= left && fitsWith(paper, kind));
    next = fitting.sort((x, y) => countOf(x) - countOf(y))[0];
  }
  return paper;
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
  const needsFencing = kinds.some(({ skill }) => NEED_FENCING.includes(skill));
  const ids = needsFencing ? TAKEOVER_CAUSES : [...TAKEOVER_CAUSES, ...FENCING_CAUSES];
  const causes = ids.flatMap((id) => builtInCauses().filter((cause) => cause.id === id && cause.bases.includes(base)));

  return pick(seed, 'exam cause', causes);
}
