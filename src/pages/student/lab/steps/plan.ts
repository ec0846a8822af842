import type { Goal } from '../../../../engine/ports';
import type { LabView } from '../../../../engine/view';
import { entryOf } from '../../../../kernel/records';
import type { Block, Section } from '../../../shared/markdown/blocks';
import { isOpen, tickOn, verdictOn } from '../goal-state';

export interface Step {
  readonly title: string;
  /** Without the heading. */
  readonly blocks: readonly Block[];
  readonly goals: readonly Goal[];
}

export interface Plan {
  /** The text before the first step. */
  readonly overview: readonly Block[];
  readonly steps: readonly Step[];
}

/** `held`: done, but a goal doesn't hold at the moment. `reading`: nothing of the step's work is checked. */
export type StepState = 'reading' | 'open' | 'done' | 'held';

/** A guided text as steps. A task description has neither commands nor goals under its headings, and is no sequence. */
export function planOf(sections: readonly Section[], goals: readonly Goal[]): Plan | null {
  const titled = sections.filter(({ title }) => title !== undefined);
  const isGuide = titled.some((each) => each.goals.length > 0 || each.blocks.some(({ kind }) => kind === 'command'));
  if (titled.length < 2 || !isGuide) return null;
  return {
    overview: sections.flatMap(({ title, blocks }) => (title === undefined ? blocks : [])),
    steps: titled.map(({ title = '', blocks, goals: ids }) => ({
      title,
      blocks: blocks.slice(1),
      goals: ids.flatMap((id) => goals.find((goal) => goal.id === id) ?? []),
    })),
  };
}

export const isAnswered = ({ id }: Goal, lab: LabView): boolean => Boolean(entryOf(lab.answers, id));

/** Optional goals hold a step up only if it has no others, and an optional question never does. */
export function stateOf({ goals }: Pick<Step, 'goals'>, lab: LabView): StepState {
  const required = goals.filter(({ level }) => level === 'required');
  const due = required.length > 0 ? required : goals.filter((goal) => !goal.question);
  // A prediction says nothing about whether the experiment was made.
  if (due.length === 0) return 'reading';
  if (due.some((goal) => isOpen(goal, lab))) return 'open';
  return due.some((goal) => tickOn(goal, lab)?.kind === 'kept' && !verdictOn(goal, lab)?.isChecking) ? 'held' : 'done';
}

const isAhead = (goal: Goal, lab: LabView) => tickOn(goal, lab)?.kind === 'early';

/** The first step with required work left; -1 if there is none. */
const firstDueStep = (steps: readonly Step[], lab: LabView): number =>
  steps.findIndex(({ goals }) =>
    goals.some((goal) => goal.level === 'required' && isOpen(goal, lab) && !isAhead(goal, lab)),
  );

/** The last step that is done before the first one with required work left; -1 if there is none. */
export function lastDoneStep(steps: readonly Step[], lab: LabView): number {
  const blocked = firstDueStep(steps, lab);
  return steps
    .slice(0, blocked < 0 ? undefined : blocked)
    .findLastIndex((step) => ['done', 'held'].includes(stateOf(step, lab)));
}

export interface Skipped {
  /** The title of the first step with a required goal that is not met. */
  readonly step: string;
  /** How many later goals are met, and get no tick until then. */
  readonly waiting: number;
}

/**
 * A step that the student has gone past, if that keeps the points in the panel below the grade.
 * In the whole text there is no `furthest` step, so one counts as skipped when no other is left to do.
 */
export function skippedStep(steps: readonly Step[], lab: LabView, furthest?: number): Skipped | null {
  const at = firstDueStep(steps, lab);
  const step = steps[at];
  const later = steps.slice(at + 1, (furthest ?? steps.length) + 1);
  if (!step || (furthest === undefined && firstDueStep(later, lab) >= 0)) return null;
  const waiting = later.flatMap(({ goals }) => goals).filter((goal) => isAhead(goal, lab)).length;
  return waiting > 0 ? { step: step.title, waiting } : null;
}

export interface Position {
  readonly open: number;
  /** The last step that has been open. */
  readonly furthest: number;
  readonly lastDone: number;
}

/** On a return to the lab, the work goes on after the last step that is done. */
export function firstPosition(lastDone: number, count: number): Position {
  const open = Math.min(lastDone + 1, count - 1);
  return { open, furthest: open, lastDone };
}

/** A step stays open when it is done, since its explanation may follow its command. It gives way when a later one is done. */
export function followProgress(position: Position, lastDone: number): Position {
  const open = lastDone > position.lastDone ? Math.max(position.open, lastDone) : position.open;
  return { open, furthest: Math.max(position.furthest, open), lastDone };
}
