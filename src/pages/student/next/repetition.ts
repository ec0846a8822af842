/** Steps that bring back what a learner got wrong, or may have forgotten. */
import { entryOf } from '../../../kernel/records';
import { inBoth } from '../../../text/translated';
import { dueQuestions } from '../course/statistics';
import { isUnaided, keyOf, type PracticeItem } from '../path/items';
import type { Learner } from './learner';
import { nextMessages } from './messages';
import type { Step } from './step';

export const QUESTIONS_KEY = 'questions';

/** A question that was missed so often in a row no longer interrupts the course. */
const MISSES_MAX = 3;

/** Each new mistake has a key of its own, so skipping one doesn't hide the next. */
export const retryKey = ({ key, attempts }: PracticeItem): string => keyOf('again', `${key}:${attempts.length}`);

/** A mistake comes back once. After a second in a row, more of the same wouldn't help. */
function awaitsRetry({ attempts }: PracticeItem): boolean {
  return attempts.length - (attempts.findLastIndex(isUnaided) + 1) === 1;
}

/** With chapters to come, a mistake waits until one has passed, and only one returns between two chapters. */
export function mistakeStep(learner: Learner, hasChaptersLeft: boolean): Step | undefined {
  const { practice, recent, isTaught, isSkipped } = learner;
  if (hasChaptersLeft && recent.some((key) => key.startsWith(keyOf('again', '')))) return undefined;

  const isFresh = ({ attempts }: PracticeItem) => attempts.some(({ lab }) => recent.includes(keyOf('lab', lab)));
  const missed = practice.find(
    (item) => awaitsRetry(item) && isTaught(item) && !isSkipped(retryKey(item)) && !(hasChaptersLeft && isFresh(item)),
  );

  return (
    missed && { target: { ...missed, key: retryKey(missed) }, reason: 'mistake', subject: missed.lessons[0]?.title }
  );
}

/** The questions that are due, at a minute each, if they fit into `minutes`. They come once between two chapters. */
export function questionsStep(
  { record: { progress }, recent }: Learner,
  now: number,
  minutes: number,
): Step | undefined {
  const due = dueQuestions(progress, now);
  const misses = due.map(({ id }) => {
    const answers = entryOf(progress.marks, id) ?? [];
    return answers.length - (answers.lastIndexOf(true) + 1);
  });
  if (recent.includes(QUESTIONS_KEY) || due.length > minutes || misses.every((count) => count >= MISSES_MAX))
    return undefined;

  const title = inBoth((language) => nextMessages[language].questions(due.length));
  return {
    target: { kind: 'questions', key: QUESTIONS_KEY, title, minutes: due.length },
    reason: misses.some((count) => count > 0) ? 'missedQuestions' : 'dueQuestions',
  };
}
