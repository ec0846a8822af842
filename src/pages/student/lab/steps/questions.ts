import type { Goal } from '../../../../engine/ports';
import type { LabView } from '../../../../engine/view';
import { isOpen, isOptionalQuestion } from '../goal-state';
import { type Passage, passagesOf } from './passages';
import { isAnswered, type Step } from './plan';

export interface AskedStep {
  readonly passages: readonly Passage[];
  /** The passage whose question is still open; -1 if there is none. */
  readonly waitsAt: number;
  /** That question need not be answered. */
  readonly maySkip: boolean;
  /** A goal says what will come about, which is what a question asks. So it waits for the answer. */
  readonly heldBack: readonly Goal[];
}

/** The questions among a step's goals, if its text marks a place for them. */
export const questionsInText = ({ blocks, goals }: Step): Goal[] =>
  blocks.some(({ kind }) => kind === 'question') ? goals.filter(({ question }) => question) : [];

/** How far a step's questions let the student see. `hasGuessed` tells whether a passage's question was guessed at or skipped. */
export function askedStep(
  { blocks, goals }: Omit<Step, 'title'>,
  lab: LabView,
  hasGuessed: (passage: number) => boolean,
): AskedStep {
  const questions = goals.filter(({ question }) => question);
  const passages = passagesOf(blocks, questions.length > 0);
  const unanswered = questions.filter((goal) => !isAnswered(goal, lab));
  const isOptional = ({ question }: Passage) => question === 'open' || unanswered.every(isOptionalQuestion);

  const work = goals.filter((goal) => !goal.question && !goal.guard);
  const isDone = work.length > 0 && work.every((goal) => !isOpen(goal, lab));
  // A question ahead of all commands is about the step's work. Once that is done, nothing is left to predict.
  const isOvertaken = (passage: Passage) =>
    isDone && passage === passages[0] && passage.blocks.every(({ kind }) => kind === 'html');

  const waitsAt = passages.findIndex((passage, at) => {
    if (!passage.question || (passage.question === 'graded' && unanswered.length === 0)) return false;

    return !isOptional(passage) || !(hasGuessed(at) || isOvertaken(passage));
  });
  const waiting = passages[waitsAt];

  const heldBack = waiting && !isDone ? goals.filter((goal) => !goal.question) : [];
  return { passages, waitsAt, maySkip: waiting !== undefined && isOptional(waiting), heldBack };
}

/** Without steps, a prediction holds back the goals after it, until it is answered or one of them is met. */
export function openPrediction(lab: LabView): { prediction: Goal; heldBack: readonly Goal[] } | undefined {
  return lab.goals
    .flatMap((goal, at) => {
      if (!goal.question || goal.level === 'required' || isAnswered(goal, lab)) return [];
      return { prediction: goal, heldBack: lab.goals.slice(at + 1).filter(({ guard }) => !guard) };
    })
    .find(({ heldBack }) => heldBack.length > 0 && heldBack.every((goal) => isOpen(goal, lab)));
}
