import * as z from 'zod/mini';
import { entryOf } from '../../../kernel/records';
import { chooseMode, useLabModes } from '../../shared/state/lab-modes';
import { usePredictions } from '../../shared/state/predictions';
import { chooseTools, chosenTools } from '../../shared/state/tool-choice';
import { wipeScreens } from '../../shared/terminals/pool';
import { enterClassroom, useClassroom } from '../classroom/classroom';
import { addProgress, clearProgress, useProgress } from '../course/progress';
import { addAttempts, clearAttempts, useAttempts } from '../drills/attempts';
import { forgetPlace } from '../lab/steps/place';
import { addPractised, forgetPractised, usePractised } from '../lab/steps/practised';
import { mergeHistories } from '../portfolio/histories';
import { joinSyllabus, storedSyllabus } from '../syllabus/state';
import { addTaskAttempts, clearTaskAttempts, parseTaskAttempts, useTaskAttempts } from '../tasks/attempts';

/** How an item travels in the file of all work, and with a learner who leaves a shared computer. */
interface Field {
  /** Part of the file's format. */
  readonly name: string;
  readonly read: () => unknown;
  readonly merge: (value: unknown) => unknown;
}

/**
 * - `browser`: stays when the learner changes.
 * - `learner`: is put aside and cleared then.
 * - `keyed`: each entry names its learner or its sitting, so its own module keeps them apart.
 */
export type StoredItem = {
  readonly field?: Field;
  /** Removes what a lab has left in it. A sitting must leave nothing. */
  readonly forgetLabs?: (isForgotten: (lab: string | null) => boolean) => void;
} & (
  | { readonly scope: 'browser' | 'keyed' }
  | { readonly scope: 'learner'; readonly clear: () => void; readonly holdsAnswers?: true }
);

/** An invalid value is dropped without losing the other fields. */
function field<T>(name: string, schema: z.ZodMiniType<T>, read: () => unknown, add: (value: T) => unknown): Field {
  const merge = (value: unknown) => {
    const { data } = schema.safeParse(value);
    return data === undefined ? undefined : add(data);
  };
  return { name, read, merge };
}

const texts = z.record(z.string(), z.string());
const answer = z.optional(z.boolean());

const BROWSER: StoredItem = { scope: 'browser' };
const KEYED: StoredItem = { scope: 'keyed' };

/**
 * Everything that the pages keep in a browser: keys of web storage, prefixes of such keys (ending in a dot), and databases.
 * In a merge, answers, drills and tasks add up. Of choices, this browser's stay.
 */
export const STORED_ITEMS: Readonly<Record<string, StoredItem>> = {
  'quorate.course': {
    scope: 'learner',
    holdsAnswers: true,
    clear: clearProgress,
    field: field('course', z.unknown(), useProgress.getState, (course) => addProgress(JSON.stringify(course))),
  },
  'quorate.drills': {
    scope: 'learner',
    holdsAnswers: true,
    clear: clearAttempts,
    field: field(
      'drills',
      z.unknown(),
      () => useAttempts.getState().attempts,
      (drills) => addAttempts(JSON.stringify(drills)),
    ),
  },
  'quorate.tasks': {
    scope: 'learner',
    holdsAnswers: true,
    clear: clearTaskAttempts,
    field: field(
      'tasks',
      z.unknown(),
      () => useTaskAttempts.getState().tasks,
      (tasks) => addTaskAttempts(parseTaskAttempts(tasks)),
    ),
  },
  'quorate.predictions': {
    scope: 'learner',
    holdsAnswers: true,
    clear: () => usePredictions.setState({ marks: [] }),
    field: field(
      'predictions',
      z.array(z.object({ quorate: answer, fenced: answer, place: answer })),
      () => usePredictions.getState().marks,
      (added) => usePredictions.setState(({ marks }) => ({ marks: mergeHistories(marks, added) })),
    ),
  },
  'quorate.modes': {
    scope: 'learner',
    clear: () => useLabModes.setState({}, true),
    field: field('modes', texts, useLabModes.getState, (modes) => {
      for (const [lab, mode] of Object.entries(modes)) if (!entryOf(useLabModes.getState(), lab)) chooseMode(lab, mode);
    }),
  },
  'quorate.practised': {
    scope: 'learner',
    clear: () => forgetPractised(() => true),
    forgetLabs: forgetPractised,
    field: field(
      'practised',
      texts,
      () => usePractised.getState().labs,
      (labs) => addPractised(Object.entries(labs)),
    ),
  },
  'quorate.place': { scope: 'learner', clear: forgetPlace, forgetLabs: forgetPlace },
  'quorate.screen.': { scope: 'learner', clear: () => wipeScreens(() => true), forgetLabs: wipeScreens },

  'quorate.tools': {
    scope: 'browser',
    field: field('tools', z.string(), chosenTools, (tools) => chosenTools() || chooseTools(tools)),
  },
  'quorate.class': {
    scope: 'browser',
    field: field('isInClass', z.literal(true), useClassroom.getState, enterClassroom),
  },
  'quorate-syllabus': {
    scope: 'browser',
    field: field(
      'syllabus',
      texts,
      async () => (await storedSyllabus())?.files,
      async (files) => (await storedSyllabus()) ?? joinSyllabus(files),
    ),
  },

  // The engine's database: see `StoredData`.
  quorate: KEYED,
  'quorate-outbox': KEYED,
  'quorate-sittings': KEYED,
  'quorate.learners': KEYED,
  'quorate.progress-of.': KEYED,
  'quorate.record.': KEYED,

  // Who is at this computer, and what their class allows.
  'quorate.browser': BROWSER,
  'quorate.class-goal': BROWSER,
  'quorate.hand-in': BROWSER,
  'quorate.last-member': BROWSER,
  'quorate.membership': BROWSER,
  'quorate.reserved-exams': BROWSER,
  'quorate.running-exam': BROWSER,

  // Preferences, the sandbox and the tabs.
  'quorate.errata': BROWSER,
  'quorate.guide-step': BROWSER,
  'quorate.machines': BROWSER,
  'quorate.page': BROWSER,
  'quorate.chapter-cluster': BROWSER,
  'quorate.own-sandbox': BROWSER,
  'quorate.screen-order': BROWSER,
  'quorate.settings': BROWSER,
  'quorate.work-here': BROWSER,
  'quorate.world': BROWSER,
  'quorate.world.holder': BROWSER,

  // An instructor's.
  'quorate-class': BROWSER,
  'quorate-studio': BROWSER,
  'quorate.class-secret': BROWSER,
  'quorate.instructor': BROWSER,
  'quorate.studio.predictions': BROWSER,
  'quorate.unsaved-draft': BROWSER,
};
