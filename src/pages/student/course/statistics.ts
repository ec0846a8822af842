import { ENTRIES, questionsOf, TOPICS } from '../../../course/contents';
import type { Entry } from '../../../course/schema';
import type { Marks } from '../../../engine/persistence/marks';
import { entryOf } from '../../../kernel/records';
import type { Question } from '../../shared/state/predictions';
import type { Progress } from './progress';

/** Questions that were added after a student had answered all of a chapter's questions count only once passed. */
function countedQuestions(entry: Entry, { cards, passedEarlier, passedBeforeNew }: Progress): string[] {
  const { explainers, questions } = entry;
  const wasAnswered =
    (explainers.length > 0 && explainers.every((id) => passedEarlier?.includes(id))) ||
    [...explainers, ...questions].every((id) => passedBeforeNew?.includes(id));
  return questionsOf(entry).filter((id) => !wasAnswered || entryOf(cards, id)?.passed);
}

/** Counts the questions answered correctly and the labs finished. */
export function completion(entries: readonly Entry[], progress: Progress, marks: Marks): { done: number; of: number } {
  const tasks = entries.flatMap((entry) => [
    ...countedQuestions(entry, progress).map((id) => entryOf(progress.cards, id)?.passed),
    ...entry.labs.map((id) => entryOf(marks, id)?.done),
  ]);
  return { done: tasks.filter(Boolean).length, of: tasks.length };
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

/** Maps course topics to the fault predictions that count towards them. */
const PREDICTION_BY_TOPIC: Readonly<Record<string, Question>> = {
  quorum: 'quorate',
  fencing: 'fenced',
  placement: 'place',
};
const RECENT_PREDICTIONS = 10;
/** Fewer answers than this could be luck. */
const MIN_ANSWERS = 3;

function levelOf(right: number, of: number): 'unknown' | 'strong' | 'fair' | 'weak' {
  if (of < MIN_ANSWERS) return 'unknown';
  if (right / of >= 0.8) return 'strong';
  return right / of >= 0.5 ? 'fair' : 'weak';
}

export function strengthsOf({ marks }: Progress, predictions: readonly Partial<Record<Question, boolean>>[]) {
  return Object.entries(TOPICS).map(([topic, title]) => {
    const entries = ENTRIES.filter((entry) => entry.topic === topic);
    const question = entryOf(PREDICTION_BY_TOPIC, topic);
    const answers = [
      ...entries.flatMap(questionsOf).flatMap((id) => entryOf(marks, id) ?? []),
      ...(question ? predictions.slice(-RECENT_PREDICTIONS).flatMap((each) => each[question] ?? []) : []),
    ];
    const right = answers.filter(Boolean).length;
    return {
      topic,
      title,
      right,
      of: answers.length,
      level: levelOf(right, answers.length),
      labs: entries.flatMap(({ labs }) => labs),
      missed: entries.filter((entry) => questionsOf(entry).some((id) => entryOf(marks, id)?.at(-1) === false)),
    };
  });
}
