import * as z from 'zod/mini';
import { entryOf } from '../../../kernel/records';
import { sittingOf } from '../../../lab/format/sitting-key';
import { chooseMode, useLabModes } from '../../shared/state/lab-modes';
import { usePredictions } from '../../shared/state/predictions';
import { chooseTools, chosenTools } from '../../shared/state/tool-choice';
import { saveScreens, wipeScreens } from '../../shared/terminals/pool';
import { screens } from '../../shared/terminals/screens';
import { enterClassroom, useClassroom } from '../classroom/classroom';
import { addProgress, clearProgress, useProgress } from '../course/progress';
import { addKeptTerminals, useKeptTerminals } from '../dock/terminals/kept';
import { addAttempts, attemptSchema, clearAttempts, useAttempts } from '../drills/attempts';
import { addPlace, forgetPlaces, placeIn, usePlaces } from '../lab/steps/place';
import { addPractised, forgetPractised, usePractised } from '../lab/steps/practised';
import { mergeHistories } from '../portfolio/histories';
import { showStoredDraft } from '../sandbox/machines/draft';
import { joinSyllabus, storedSyllabus } from '../syllabus/state';
import { addTaskAttempts, clearTaskAttempts, parseTaskAttempts, useTaskAttempts } from '../tasks/attempts';
import { field, type StoredItem, textItem } from './item';

const texts = z.record(z.string(), z.string());
const answer = z.optional(z.boolean());
const place = z.object({
  position: z.nullable(z.object({ open: z.int(), furthest: z.int(), lastDone: z.int() })),
  guesses: texts,
  drafts: z.optional(texts),
});

/** A sitting stays on its class server. */
const byLab = (labs: readonly string[], read: (lab: string) => unknown) =>
  Object.fromEntries(labs.filter((lab) => !sittingOf(lab)).map((lab) => [lab, read(lab)]));

const terminals = field('terminals', z.unknown(), useKeptTerminals.getState, addKeptTerminals);
const inClass = field('isInClass', z.literal(true), useClassroom.getState, enterClassroom);

const OTHER_LEARNERS: StoredItem = { scope: 'keyed', whyNoField: 'It tells the learners of this computer apart.' };
const ON_SERVER: StoredItem = { scope: 'keyed', whyNoField: 'It goes to the class server.' };
const SIGN_IN: StoredItem = { scope: 'browser', whyNoField: 'It says who is at this computer, and what they may do.' };
const THIS_SCREEN: StoredItem = { scope: 'browser', whyNoField: 'It describes this screen or its tabs, not work.' };
const INSTRUCTORS: StoredItem = { scope: 'browser', whyNoField: 'An instructor’s pages have their own files.' };

/**
 * Everything that the pages keep in a browser: keys of web storage, prefixes of such keys (ending in a dot), and databases.
 * Backups are made from this table. In a merge, answers, drills and tasks add up. Of choices, this browser's stay.
 */
export const STORED_ITEMS: Readonly<Record<string, StoredItem>> = {
  'quorate.course': {
    scope: 'learner',
    holdsAnswers: true,
    clear: clearProgress,
    field: field('course', z.unknown(), useProgress.getState, (course) => addProgress(JSON.stringify(course))),
    labField: null,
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
    labField: field(
      'drill',
      attemptSchema,
      (lab: string) => useAttempts.getState().attempts.find((attempt) => attempt.lab === lab),
      (drill, lab) => addAttempts(JSON.stringify([{ ...drill, lab }])),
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
    labField: field(
      'tasks',
      z.unknown(),
      (lab: string) => useTaskAttempts.getState().tasks.filter((attempt) => attempt.lab === lab),
      (tasks, lab) => addTaskAttempts(parseTaskAttempts(tasks).map((attempt) => ({ ...attempt, lab }))),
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
    labField: null,
  },
  'quorate.modes': {
    scope: 'learner',
    clear: () => useLabModes.setState({}, true),
    field: field('modes', texts, useLabModes.getState, (modes) => {
      for (const [lab, mode] of Object.entries(modes)) if (!entryOf(useLabModes.getState(), lab)) chooseMode(lab, mode);
    }),
    labField: field(
      'mode',
      z.string(),
      (lab: string) => entryOf(useLabModes.getState(), lab),
      (mode, lab) => chooseMode(lab, mode),
    ),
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
    labField: field(
      'practised',
      z.array(z.string()),
      (lab: string) => Object.entries(usePractised.getState().labs).flatMap(([part, id]) => (id === lab ? part : [])),
      (parts, lab) => addPractised(parts.map((part) => [part, lab])),
    ),
  },
  'quorate.place': {
    scope: 'learner',
    isPrivate: true,
    clear: () => forgetPlaces(() => true),
    forgetLabs: forgetPlaces,
    field: field(
      'places',
      z.record(z.string(), place),
      () => byLab(Object.keys(usePlaces.getState().places), (lab) => placeIn(lab)),
      (places) => {
        for (const [lab, added] of Object.entries(places)) addPlace(lab, added);
      },
    ),
    labField: field(
      'place',
      place,
      (lab: string) => placeIn(lab),
      (added, lab) => addPlace(lab, added),
    ),
  },
  'quorate.terminals': {
    scope: 'learner',
    isPrivate: true,
    clear: () => useKeptTerminals.setState({ added: [], panes: undefined }),
    field: terminals,
    // A lab's screens include those of the added terminals.
    labField: terminals,
  },
  'quorate.screen.': {
    scope: 'learner',
    isPrivate: true,
    clear: () => wipeScreens(() => true),
    forgetLabs: wipeScreens,
    field: field(
      'screens',
      z.record(z.string(), texts),
      () => {
        saveScreens();
        return byLab(screens.labs(), screens.allOf);
      },
      (labs) => {
        saveScreens();
        for (const [lab, added] of Object.entries(labs)) screens.add(lab, added, { replaces: false });
      },
    ),
    labField: field(
      'screens',
      texts,
      (lab: string) => {
        saveScreens();
        return screens.allOf(lab);
      },
      (added, lab) => screens.add(lab, added, { replaces: true }),
    ),
  },

  'quorate.tools': {
    scope: 'browser',
    field: field('tools', z.string(), chosenTools, (tools) => chosenTools() || chooseTools(tools)),
    labField: null,
  },
  // Without the class features, the other browser wouldn't offer to hand in.
  'quorate.class': { scope: 'browser', field: inClass, labField: inClass },
  'quorate-syllabus': {
    scope: 'browser',
    field: field(
      'syllabus',
      texts,
      async () => (await storedSyllabus())?.files,
      async (files) => (await storedSyllabus()) ?? joinSyllabus(files),
    ),
    labField: null,
  },
  'quorate.errata': textItem('errata', 'quorate.errata'),
  'quorate.machines': textItem('machines', 'quorate.machines', showStoredDraft),
  'quorate.guide-step': textItem('guideStep', 'quorate.guide-step'),

  quorate: { scope: 'keyed', whyNoField: 'The engine adds its own database: see `STORED_KEYS`.' },
  'quorate.hand-in': { scope: 'browser', whyNoField: 'It is the file’s author.' },
  'quorate.chapter-cluster': { scope: 'browser', whyNoField: 'Only releases before 2.0.0 wrote it.' },

  'quorate.learners': OTHER_LEARNERS,
  'quorate.progress-of.': OTHER_LEARNERS,

  'quorate-outbox': ON_SERVER,
  'quorate-sittings': ON_SERVER,
  'quorate.record.': ON_SERVER,
  'quorate.class-goal': ON_SERVER,

  'quorate.browser': SIGN_IN,
  'quorate.last-member': SIGN_IN,
  'quorate.membership': SIGN_IN,
  'quorate.reserved-exams': SIGN_IN,
  'quorate.running-exam': SIGN_IN,

  'quorate.page': THIS_SCREEN,
  'quorate.presenting': THIS_SCREEN,
  'quorate.remote': THIS_SCREEN,
  'quorate.screen-order': THIS_SCREEN,
  'quorate.settings': THIS_SCREEN,
  'quorate.work-here': THIS_SCREEN,
  'quorate.world': THIS_SCREEN,
  'quorate.world.holder': THIS_SCREEN,

  'quorate-class': INSTRUCTORS,
  'quorate-studio': INSTRUCTORS,
  'quorate.class-secret': INSTRUCTORS,
  'quorate.assigned-lab': INSTRUCTORS,
  'quorate.instructor': INSTRUCTORS,
  'quorate.studio.predictions': INSTRUCTORS,
  'quorate.unsaved-draft': INSTRUCTORS,
};
