/** Which kinds of task fill an exam's time together. */
import { weakMemoize } from '../../kernel/memoize';
import type { BaseId } from '../bases';
import type { Cause } from '../cause';
import { drawn } from '../site';
import type { ExamPlan } from './code';
import type { Kind } from './kind';
import { pick } from './task';

/** What a paper asks, before its names and values are drawn. */
export interface Outline {
  readonly base: BaseId;
  /** The first is the change in service. */
  readonly kinds: readonly Kind[];
  readonly cause: Cause;
  /** Of the site, the requirements and their values. */
  readonly seed: number;
}

export const EXAM_BASES = ['web', 'pair'] as const;

const FAULT_MINUTES = 10;
/** A task gets this many times its usual minutes, for reading and testing. */
const LEEWAY = 1.25;
const DRAWS = 24;

export const isLive = (kind: Kind) => [kind, ...kind.requirements].some(({ live }) => live !== undefined);
export const isAlwaysLive = (kind: Kind) => kind.requirements.every(({ live = kind.live }) => live !== undefined);

const claimsOf = weakMemoize((kind: Kind) => [kind.id, ...(kind.touches ?? []), ...(kind.disks ?? [])]);
export const fitsWith = (others: readonly Kind[], kind: Kind) =>
  !others.some((other) => claimsOf(other).some((claim) => claimsOf(kind).includes(claim)));

export const kindsOn = (library: readonly Kind[], base: BaseId) =>
  library.filter(({ standalone, bases }) => !standalone && bases.includes(base));

/** By a hash of each name, so that the order of the library doesn't matter. */
export const shuffled = <Item extends { readonly id: string }>(items: readonly Item[], seed: number): Item[] =>
  items
    .map((item) => ({ item, rank: drawn(seed, `exam ${item.id}`) }))
    .sort((x, y) => x.rank - y.rank)
    .map(({ item }) => item);

/** How many of the chosen skills these kinds ask for. */
export const breadthOf = (kinds: readonly Kind[], { skills }: ExamPlan): number =>
  skills.filter((skill) => kinds.some((kind) => kind.skill === skill)).length;

/** An early task may exclude all kinds of another skill. Of several draws, this is the first that has the most chosen skills. */
export function broadestPaper(library: readonly Kind[], plan: ExamPlan): { base: BaseId; model: Kind[] } {
  const draws = Array.from({ length: DRAWS }, (_, at) => {
    const seed = drawn(plan.seed, `draw ${at}`);
    const base = pick(seed, 'exam base', EXAM_BASES);
    return { base, model: modelPaper(shuffled(kindsOn(library, base), seed), plan) };
  });
  return draws.reduce((best, draw) => (breadthOf(draw.model, plan) > breadthOf(best.model, plan) ? draw : best));
}

/** A change in service, then tasks until the time is full, each from the skill that has the fewest so far. */
export function modelPaper(pool: readonly Kind[], { skills, minutes }: ExamPlan): Kind[] {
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
