/** What `lab check` says about the explicit Markdown that a lab was built from. */

import type { LabFiles } from '../../lab/format/files';
import { type Problem, problemIn } from '../../lab/format/problem';
import type { Mistake } from '../../text/mistake';
import { checksum, playedSteps } from './checksum';
import { withoutMarks } from './marks';
import { EXPLICIT } from './messages';
import {
  type Doubt,
  EXERCISE_FILE,
  type ExerciseStep,
  type ExplicitExercise,
  type Reading,
  WRITE_MODES,
} from './model';
import { planOf } from './plan';
import { readExplicit } from './read';
import { wordsOf } from './words';

const STAMP = `# Built from ${EXERCISE_FILE}`;

/** A comment for lab.yaml. Confirming a guess leaves it true, and a change of a step, a sentence or a setting doesn't. */
export function stampOf({ title, duration, cells, steps, settings }: ExplicitExercise): string {
  const prose = cells.flatMap(({ kind, lines }) => (kind === 'prose' ? withoutMarks(lines.join('\n')) : []));
  const words = prose.join(' ').match(/\S+/g);
  const stated = steps.map(({ reading, text, input }) => [wordsOf('', { ...reading, doubts: [] }, input), text]);
  return `${STAMP} (${checksum([title, duration, words, stated, { ...settings, unconfirmed: undefined, invented: undefined }])})`;
}

export const stampIn = (yaml = ''): string | undefined => yaml.split(/\r?\n/).find((line) => line.startsWith(STAMP));

function questionAbout({ reading, language, form, input }: ExerciseStep, doubt: Doubt, text: string): Mistake {
  const wordsWith = (changes: Partial<Reading>, kind = language) =>
    wordsOf(kind, { ...reading, doubts: [], ...changes }, form === 'block' ? [] : input);
  const words = wordsWith({});

  if (doubt === 'machine') return EXPLICIT.machine(text, words, reading.machines.join(', '));
  if (doubt === 'write')
    return EXPLICIT.write(text, words, WRITE_MODES.filter((mode) => mode !== reading.write).join(', '));

  if (form === 'sentence') return EXPLICIT.sentence(text, words, wordsWith({ action: 'run', isHidden: true }));
  if (reading.action === 'show')
    return EXPLICIT.shown(text, words, wordsWith({ action: 'run' }, reading.file ? language : 'sh'));
  return EXPLICIT.played(text, words, wordsWith({ action: 'show' }));
}

/** One for each doubt of each fence or mark. */
export function openQuestions({ steps }: ExplicitExercise, file = EXERCISE_FILE): Problem[] {
  const byWords = Map.groupBy(steps, ({ form, wordsLine, index }) => (form === 'block' ? wordsLine : `mark ${index}`));

  return [...byWords.values()].flatMap((alike) => {
    const [step] = alike;
    const text = step.reading.file ?? alike.map((each) => each.text.trim().split('\n', 1)[0]).join(' · ');
    return step.reading.doubts.map((doubt) => problemIn(file, questionAbout(step, doubt, text), step.wordsLine));
  });
}

/** What the studio would have the author confirm. These are no warnings, since most guesses are right. */
export function planNotes({ cells, steps, settings }: ExplicitExercise, file: string): Problem[] {
  if (!settings.unconfirmed) return [];

  const noteOn = (places: readonly { line: number }[], say: (lines: string) => Mistake) => {
    const lines = [...new Set(places.map(({ line }) => line))];
    return lines.length > 0 ? [problemIn(file, say(lines.join(', ')), lines[0])] : [];
  };
  const stepless = planOf(cells).filter((item) => !item.isHeading && item.steps.length === 0);

  return [...noteOn(playedSteps(steps), EXPLICIT.unconfirmed), ...noteOn(stepless, EXPLICIT.stepless)];
}

/** None for a lab that wasn't imported. */
export function exerciseWarnings(files: LabFiles): Problem[] {
  const { [EXERCISE_FILE]: markdown = '', 'lab.yaml': lab = '' } = files;
  if (!/^quorate:/m.test(markdown)) return [];

  const exercise = readExplicit(markdown);
  const isStale = lab.includes(STAMP) && !lab.includes(stampOf(exercise));
  return [
    ...exercise.problems,
    ...openQuestions(exercise),
    ...(isStale ? [problemIn(EXERCISE_FILE, EXPLICIT.stale())] : []),
  ];
}
