import { SHOP_LAB } from '../../../course/shop';
import { challengeItem, type Item, labItem, type PracticeItem } from '../path/items';
import { hasEnded, isUnfinishedAttempt } from '../path/unfinished';
import type { LearnerRecord } from '../skills/record';
import { classStep } from './class-step';
import { courseStep, stepTo } from './course-step';
import { type Learner, learnerOf } from './learner';
import { mistakeStep, QUESTIONS_KEY, questionsStep, retryKey, secondChanceStep } from './repetition';
import type { Situation, Step } from './step';
import { steppedStep } from './stepped-step';

const READING_MINUTES_MAX = 15;

/** The work on the running machines, if it is unfinished. */
function openStep(learner: Learner, { open, labs }: Situation): Step | undefined {
  const { record, path, practice, isBehind } = learner;
  const lab = labs.find(({ id }) => id === open?.id);
  if (!open || !lab || open.isOver || hasEnded(lab.id, record)) return undefined;
  // The shop stays unfinished for most of the course, and has its own places on the path. Steps are resumed as a whole.
  if (lab.id === SHOP_LAB || lab.part) return undefined;

  const plain = labItem(lab, record);
  const challenge = challengeItem(lab, record);
  const target = plain.isDone && challenge.isStarted ? challenge : plain;
  const attempted = [...path, ...practice].filter(
    (item): item is PracticeItem => 'choices' in item && isUnfinishedAttempt(lab.id, item, record),
  );
  if (isBehind(target) || !(open.hasWork || target.isStarted || attempted.length > 0)) return undefined;

  return {
    target: { ...target, minutes: attempted[0]?.minutes ?? target.minutes, isStarted: true },
    reason: 'unfinished',
    alsoSkips: attempted.flatMap((item) => [item.key, retryKey(item)]),
  };
}

function begunStep(learner: Learner): Step | undefined {
  const lab = learner.path.find((item) => item.kind === 'lab' && item.isStarted && !learner.isBehind(item));
  return lab && stepTo(lab, learner);
}

/** Something to type between two chapters, on the latest lesson that has anything left. */
function typingStep(chapter: Item, learner: Learner): Step | undefined {
  const { path, practice, isBehind, isTaught } = learner;
  const isReady = (item: Item) => !isBehind(item) && isTaught(item);
  // A later lab would move the learner past the chapters before it.
  const earlier = path.slice(0, path.indexOf(chapter));
  const target =
    practice.findLast((item) => item.kind === 'task' && isReady(item)) ??
    earlier.find((item) => (item.kind === 'lab' || item.kind === 'drill') && isReady(item));

  return target && stepTo(target, learner);
}

/** What comes before a new chapter, if anything. */
function stepBefore(chapter: Item, learner: Learner, now: number): Step | undefined {
  const { recent, chapterOf, record } = learner;
  const hasJustRead = chapterOf(record.progress.chapter)?.isTried && recent.every((key) => key === QUESTIONS_KEY);

  return (
    mistakeStep(learner, true) ??
    (hasJustRead ? typingStep(chapter, learner) : questionsStep(learner, now, READING_MINUTES_MAX - chapter.minutes))
  );
}

function dueStep(record: LearnerRecord, situation: Situation): Step | undefined {
  const { labs, now } = situation;
  const learner = learnerOf(record, labs);

  const step = record.syllabus
    ? classStep(record.syllabus, learner, situation)
    : (openStep(learner, situation) ??
      steppedStep(learner, situation) ??
      secondChanceStep(learner) ??
      begunStep(learner) ??
      courseStep(learner));
  if (!step) return mistakeStep(learner, false) ?? questionsStep(learner, now, READING_MINUTES_MAX);

  if (step.target.kind !== 'chapter' || step.reason === 'unanswered' || step.reason === 'unpredicted') return step;
  return stepBefore(step.target, learner, now) ?? step;
}

/** The one thing that a learner does next, and why. Undefined when nothing is left. */
export function chooseStep(record: LearnerRecord, situation: Situation): Step | undefined {
  const step = dueStep(record, situation);
  if (!step || !('choices' in step.target)) return step;

  // Offered as new, a task or drill that was left for other work would seem lost.
  const { target } = step;
  const begun = situation.labs.find(({ id }) => isUnfinishedAttempt(id, target, record));
  return begun ? { target: { ...target, title: begun.title, isStarted: true }, reason: 'unfinished' } : step;
}
