import { ENTRIES, labsOf, questionsOf } from '../../../course/contents';
import type { Entry } from '../../../course/schema';
import type { Marks } from '../../../engine/persistence/marks';
import { entryOf } from '../../../kernel/records';
import { courseMarkOf } from './lab-mark';
import type { Progress } from './progress';

/** A prediction comes before its explanation, so any answer completes it. Other questions need a correct one. */
function isCompleted(entry: Entry, id: string, { cards }: Progress): boolean {
  const card = entryOf(cards, id);
  return card !== undefined && (card.passed || entry.explainers.includes(id));
}

/** Questions that were added after a student had answered all of a chapter's questions count only once completed. */
function countedQuestions(entry: Entry, progress: Progress): string[] {
  const { passedEarlier, passedBeforeNew } = progress;
  const { explainers, questions } = entry;
  const wasAnswered =
    (explainers.length > 0 && explainers.every((id) => passedEarlier?.includes(id))) ||
    [...explainers, ...questions].every((id) => passedBeforeNew?.includes(id));
  return questionsOf(entry).filter((id) => !wasAnswered || isCompleted(entry, id, progress));
}

/** Counts the completed questions and labs. */
export function completion(entries: readonly Entry[], progress: Progress, marks: Marks): { done: number; of: number } {
  const tasks = entries.flatMap((entry) => [
    ...countedQuestions(entry, progress).map((id) => isCompleted(entry, id, progress)),
    ...labsOf(entry, progress.edition).map((id) => courseMarkOf(marks, id)?.done),
  ]);
  return { done: tasks.filter(Boolean).length, of: tasks.length };
}

/** Whether all that the learner hasn't answered in a chapter is the prediction of a figure. */
export function lacksOnlyPrediction(entry: Entry, { cards }: Progress): boolean {
  const unanswered = questionsOf(entry).filter((id) => !entryOf(cards, id));
  return unanswered.length > 0 && unanswered.every((id) => entry.explainers.includes(id));
}

/** The questions scheduled for review, earliest first. */
export function reviewQueue({ cards }: Progress): { entry: Entry; id: string; due: number }[] {
  return ENTRIES.flatMap((entry) =>
    questionsOf(entry).flatMap((id) => {
      const card = entryOf(cards, id);
      return card ? { entry, id, due: card.due } : [];
    }),
  ).sort((a, b) => a.due - b.due);
}

/** At about a minute each, they fit before most chapters. */
const ROUND_LENGTH = 3;

/** The next round of questions to answer again. */
export const dueQuestions = (progress: Progress, now: number) =>
  reviewQueue(progress)
    .filter(({ due }) => due <= now)
    .slice(0, ROUND_LENGTH);
