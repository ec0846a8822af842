/** The things to do in the built-in course, each with how far a learner has come in it. */

import { ENTRIES, questionsOf } from '../../../course/contents';
import type { Practice } from '../../../course/practice';
import type { Entry } from '../../../course/schema';
import type { LabSummary } from '../../../engine/ports';
import { entryOf } from '../../../kernel/records';
import { inBoth, type Translated } from '../../../text/translated';
import { catalogueMessages } from '../catalogue/messages';
import { courseMarkOf } from '../course/lab-mark';
import { completion } from '../course/statistics';
import type { Attempt } from '../drills/attempts';
import { FIRST_LAB } from '../first-lab';
import type { LearnerRecord } from '../skills/record';
import type { TaskAttempt } from '../tasks/attempts';
import { type Round, roundOf } from './rounds';
import TASKS from './task-summaries.json';

const DRILL_MINUTES = 10;

/** Every repair begins with reading the status. */
const DRILL_BASICS = ENTRIES.filter(({ id }) => id === 'status');

interface Common {
  /** Names it in stored progress. */
  readonly key: string;
  readonly title: Translated;
  readonly minutes: number;
  /** The chapters that it builds on directly. */
  readonly lessons: readonly Entry[];
  readonly isDone: boolean;
  /** The learner has reached its end, with or without success. */
  readonly isTried: boolean;
  readonly isStarted?: boolean;
  /** Its unit is not complete without it. */
  readonly isRequired: boolean;
}

interface ChapterItem extends Common {
  readonly kind: 'chapter';
  readonly entry: Entry;
  readonly questions: { readonly done: number; readonly of: number };
}

interface LabItem extends Common {
  readonly kind: 'lab' | 'challenge';
  readonly lab: LabSummary;
}

/** A disaster of the learner's own shop. */
export interface ShopItem extends Common {
  readonly kind: 'shop';
  readonly lab: LabSummary;
  readonly disaster: string;
  /** The latest test found nothing for it to hit. */
  readonly isUnneeded: boolean;
}

/** It is done once one has been solved without help, wherever that was opened. */
export interface PracticeItem extends Common {
  readonly kind: 'task' | 'drill';
  /** One of them is drawn. */
  readonly choices: readonly Practice[];
  /** Those that have ended, the oldest first. */
  readonly attempts: readonly (Attempt | TaskAttempt)[];
  readonly round: Round;
  /** The unit that it ends. */
  readonly unit?: Translated;
}

export type Item = ChapterItem | LabItem | ShopItem | PracticeItem;

export const keyOf = (kind: string, id: string): string => `${kind}:${id}`;

export const isUnaided = ({ outcome, isHinted }: Attempt | TaskAttempt): boolean => outcome === 'solved' && !isHinted;

export function chapterItem(entry: Entry, { progress }: LearnerRecord): Item {
  // Its labs are items of their own.
  const questions = completion([{ ...entry, labs: [] }], progress, {});
  const isDone = questions.done === questions.of;
  const isAnswered = (id: string) => entryOf(progress.cards, id) !== undefined;

  return {
    kind: 'chapter',
    key: keyOf('chapter', entry.id),
    entry,
    questions,
    title: entry.title,
    minutes: entry.minutes,
    lessons: ENTRIES.filter(({ id }) => entry.requires.includes(id)),
    isDone,
    isTried: isDone || questionsOf(entry).every(isAnswered),
    isStarted: questionsOf(entry).some(isAnswered),
    isRequired: true,
  };
}

const lessonsOf = ({ id }: LabSummary) => ENTRIES.filter(({ labs }) => labs.includes(id));

export function labItem(lab: LabSummary, { marks }: LearnerRecord): LabItem {
  const mark = courseMarkOf(marks, lab.id);
  const isDone = mark?.done === true;
  const isExamOver = mark?.sittings !== undefined && !Object.values(mark.examEnds ?? {}).some(Boolean);

  return {
    kind: 'lab',
    key: keyOf('lab', lab.id),
    lab,
    title: lab.title,
    minutes: lab.duration ?? 0,
    // The first lab needs no chapter, and stands in for none.
    lessons: lab.id === FIRST_LAB ? [] : lessonsOf(lab),
    isDone,
    isTried: isDone || isExamOver || mark?.gaveUp === true,
    isStarted: Boolean(mark?.met),
    isRequired: true,
  };
}

export function challengeItem(lab: LabSummary, record: LearnerRecord): Item {
  const mark = entryOf(record.marks, lab.id);
  const isDone = mark?.challenge === true;

  return {
    ...labItem(lab, record),
    kind: 'challenge',
    key: keyOf('challenge', lab.id),
    lessons: lessonsOf(lab),
    isDone,
    // Whoever turned to the steps on the way has tried it.
    isTried: isDone || mark?.attempt === 'guided',
    isStarted: mark?.attempt === 'challenge',
    isRequired: false,
  };
}

function outcomeOf(all: PracticeItem['attempts']) {
  const attempts = all.filter(({ outcome }) => outcome !== 'open');
  return { attempts, isDone: attempts.some(isUnaided), isTried: attempts.length > 0, isRequired: false };
}

/** `alsoCounts` accepts attempts with other causes. */
export function drillItem(
  choices: readonly Practice[],
  { attempts }: LearnerRecord,
  alsoCounts: (attempt: Attempt) => boolean = () => false,
): PracticeItem {
  const causes = choices.map(({ id }) => id);
  const counts = (attempt: Attempt) => causes.includes(attempt.causes[0]?.id ?? '') || alsoCounts(attempt);

  return {
    kind: 'drill',
    key: keyOf('drill', causes.join()),
    choices,
    title: inBoth((language) => catalogueMessages[language].drill(choices[0]?.lesson.title[language] ?? '')),
    round: 'lesson',
    minutes: DRILL_MINUTES,
    lessons: [...choices.map(({ lesson }) => lesson), ...DRILL_BASICS],
    ...outcomeOf(attempts.filter(counts)),
  };
}

export function practiceItem(practice: Practice, record: LearnerRecord, round: Round = 'lesson'): PracticeItem {
  const { form, id, lesson } = practice;
  if (form === 'drill') return drillItem([practice], record);

  const counts = ({ kind, isOwnKind, lab }: TaskAttempt) => kind === id && !isOwnKind && roundOf(lab) === round;

  return {
    kind: 'task',
    key: keyOf(round === 'lesson' ? 'task' : round, id),
    choices: [practice],
    round,
    ...TASKS[id as keyof typeof TASKS],
    lessons: [lesson],
    ...outcomeOf((record.tasks ?? []).filter(counts)),
  };
}
