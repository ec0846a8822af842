/** What an exercise takes from the lab that it names. */
import { parse, stringify } from 'yaml';
import { entryOf } from '../../kernel/records';
import type { Mistake } from '../../text/mistake';
import { BoundedRegExp } from '../../text/regex/bounded-regexp';
import { LANGUAGES } from '../../text/translated';
import { isBinary, type LabFiles, REQUIREMENTS_FILE } from '../format/files';
import { textFor } from '../format/languages';
import { LabError, type Problem } from '../format/problem';
import { inTodaysForm } from '../format/reading/old-defaults';
import { shaped } from '../format/reading/shape';
import { type Path, Source } from '../format/reading/source';
import type { LabFile } from '../format/schema';
import { STEPS } from './messages';
import type { ExerciseFile } from './schema';
import { inBothLanguages } from './stepped-lab';

export interface TakenLab {
  readonly fields: Partial<LabFile>;
  /** The texts, solutions and attempts. */
  readonly files: LabFiles;
}

type Complain = (path: Path, mistake: Mistake) => Problem;

/** These set the machines up, or compare the work with that set-up. */
const START_FIELDS = ['faults', 'files', 'minutes', 'gradeAfterRestart', 'customers', 'variables'] as const;

/** The slides and the earlier steps do the work of `before.sh`. */
const NOT_TAKEN = /^(lab\.yaml|before\.sh|exercise\.md|challenge\.(ko|en)\.md)$/;

function withReplacements(files: LabFiles, replace: Readonly<Record<string, string>>): LabFiles {
  const texts = Object.keys(replace).toSorted((a, b) => b.length - a.length);
  if (texts.length === 0) return files;

  // In one pass, so that two names can be swapped.
  const pattern = new BoundedRegExp(texts.map((text) => RegExp.escape(text)).join('|'), 'g');
  const replaced = (content: string) => content.replace(pattern, (text) => entryOf(replace, text) as string);
  return Object.fromEntries(
    Object.entries(files).map(([path, content]) => [path, isBinary(content) ? content : replaced(content)]),
  );
}

/** A requirement goes with the goal or trial that checks it. */
function withoutRequirements(files: LabFiles, without: readonly string[]): LabFiles {
  const requirements: { readonly fails: string }[] = parse(files[REQUIREMENTS_FILE] ?? '') ?? [];
  const kept = requirements.filter(({ fails }) => !without.includes(fails));

  return kept.length === requirements.length ? files : { ...files, [REQUIREMENTS_FILE]: stringify(kept) };
}

function mistakesIn(exercise: ExerciseFile, file: LabFile, files: LabFiles, complain: Complain): Problem[] {
  const { lab = '', replace = {}, without = [], unscored = [] } = exercise;
  const { goals, exam = [], promises = [] } = file;
  const names = [...[...goals, ...exam, ...promises].map(({ id }) => id), ...Object.keys(files)];
  const comparing = [
    ...(exam.some(({ noWorse }) => noWorse) ? ['noWorse'] : []),
    ...(goals.some(({ checks }) => checks?.some(({ brokenBy }) => brokenBy)) ? ['brokenBy'] : []),
  ];

  return [
    ...[...START_FIELDS.filter((field) => file[field]), ...comparing].map((field) =>
      complain(['lab'], STEPS.needsOwnStart(lab, field)),
    ),
    ...Object.keys(replace)
      .filter((text) => !Object.values(files).some((content) => content.includes(text)))
      .map((text) => complain(['replace', text], STEPS.notFound(text, lab))),
    ...without.flatMap((name, at) =>
      names.includes(name) ? [] : complain(['without', at], STEPS.notFound(name, lab)),
    ),
    ...unscored.flatMap((name, at) =>
      goals.some(({ id }) => id === name) ? [] : complain(['unscored', at], STEPS.notFound(name, lab)),
    ),
  ];
}

/** A replacement may have broken it. Its mistakes are reported at `path`, since the step has a `lab.yaml` too. */
function labFileOf(files: LabFiles, path: string): LabFile {
  try {
    const source = new Source(files['lab.yaml'] ?? '');
    return inTodaysForm(shaped(inBothLanguages(source), source));
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    throw new LabError(error.problems.map((problem) => ({ ...problem, file: path })));
  }
}

/** The slides have shown the commands, so the exercise gets the text that has none, if there is one. Throws LabError. */
export function takeLab(exercise: ExerciseFile, original: LabFiles, complain: Complain): TakenLab {
  const { replace = {}, without = [], unscored = [] } = exercise;
  const files = withoutRequirements(withReplacements(original, replace), without);
  const file = labFileOf(files, `../${exercise.lab}/lab.yaml`);

  const problems = mistakesIn(exercise, file, original, complain);
  if (problems.length > 0) throw new LabError(problems);

  const isTaken = ({ id = '' }: { readonly id?: string }) => !without.includes(id);
  const { id, exercise: _number, title, world, topology, after, tools, enforcesLabels, symptoms, ...fields } = file;
  const texts = LANGUAGES.map((language) => [
    `${language}.md`,
    textFor(files, language, 'challenge.') || textFor(files, language),
  ]);

  return {
    fields: {
      ...fields,
      goals: file.goals.filter(isTaken).map((goal) => (unscored.includes(goal.id) ? { ...goal, weight: 0 } : goal)),
      hints: file.hints
        ?.map((hint) => ({ ...hint, goal: [hint.goal].flat().filter((id) => isTaken({ id })) }))
        .filter(({ goal }) => goal.length > 0),
      exam: file.exam?.filter(isTaken),
      promises: file.promises?.filter(isTaken),
    },
    files: Object.fromEntries(
      [...Object.entries(files), ...texts].filter(([path = '']) => !NOT_TAKEN.test(path) && !without.includes(path)),
    ),
  };
}
