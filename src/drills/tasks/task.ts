import { filled } from '../../lab/format/variables';
import { inBoth, type Translated } from '../../text/translated';
import { BASES, type BaseId } from '../bases';
import { drawn, type Site, siteOf } from '../site';
import { type Step, stepsOf } from '../steps';
import type { Kind, Requirement } from './kind';

/** Everything that a task follows from. Tasks with the same seed and base are on the same site. */
export interface Task {
  readonly kind: Kind;
  readonly requirement: Requirement;
  readonly seed: number;
  readonly base: BaseId;
}

export const pick = <T>(seed: number, purpose: string, list: readonly T[]): T =>
  list[drawn(seed, purpose) % list.length] as T;

export function drawTask(kind: Kind, seed: number, base: BaseId = pick(seed, `base ${kind.id}`, kind.bases)): Task {
  return { kind, seed, base, requirement: pick(seed, `requirement ${kind.id}`, kind.requirements) };
}

/** A field's entries: the kind's, then the requirement's, then those for its base. */
export const allOf = <Field extends keyof Requirement>({ kind, requirement, base }: Task, field: Field) =>
  [kind, requirement, requirement.onBase?.[base] ?? {}]
    .map((part: Partial<Requirement>) => part[field])
    .filter((value) => value !== undefined);

export const liveConditionOf = (task: Task): string | undefined => allOf(task, 'live').at(-1);

/** The drills' site, with the values of this task. */
export function siteOfTask(task: Task): Site {
  const site = siteOf(task.seed, BASES[task.base]);
  const sorted = site.nodes.toSorted();
  const [first = ''] = sorted;
  const onPublic = (name: string) => `${site.values.get('public')}.${site.values.get(name)?.split('.').at(-1)}`;
  const values = new Map([
    ...site.values,
    ['publicA', onPublic('addressA')],
    ['publicB', onPublic('addressB')],
    ['first', first],
    ['last', sorted.at(-1) ?? ''],
    ['spare', first.replace(/\d+$/, '9')],
  ]);

  for (const [name, choices] of allOf(task, 'values').flatMap((each) => Object.entries(each)))
    values.set(name, filled(String(pick(task.seed, `value ${task.kind.id} ${name}`, choices)), values));

  return { ...site, values };
}

/** Fills in a task's values, and the name of the site's service. */
export function textOf(task: Task, text: Translated): Translated {
  const { values, service } = siteOfTask(task);
  return inBoth((language) => filled(text[language], new Map([...values, ['service', service[language]]])));
}

/** The wait lets the cluster act on the last command, as it does while a student looks at the result. */
const attemptOf = (task: Task, script: string): Step[] =>
  stepsOf([...allOf(task, 'prepare'), script, 'wait# 15'].join('\n'), siteOfTask(task));

export const solutionsOf = (task: Task): Step[][] =>
  (allOf(task, 'solutions').at(-1) ?? []).map((script) => attemptOf(task, script));

export const mistakeOf = (task: Task): Step[] => attemptOf(task, allOf(task, 'mistake').at(-1) ?? '');
