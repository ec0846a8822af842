/** Makes an ordinary lab of each part, so that nothing else needs to know about steps to grade, prove or revise one. */
import { entryOf } from '../../kernel/records';
import type { Language } from '../../text/translated';
import type { LabFiles } from '../format/files';
import { textFor } from '../format/languages';
import { LabError, placed } from '../format/problem';
import type { Path } from '../format/reading/source';
import type { LabFile } from '../format/schema';
import { guardHintsOf, guardsOf } from './guards';
import { STEPS } from './messages';
import type { Part } from './outline';
import { withOwnWork } from './own-work';
import type { ExerciseFile, StepFile } from './schema';
import { readSteppedLab, type SteppedLab } from './stepped-lab';
import { type TakenLab, takeLab } from './taken-lab';

/** Rejects with MistakeError if there is no such lab. */
export type ReadLabFiles = (id: string) => Promise<LabFiles>;

const SLIDES_FILES: Readonly<Record<string, string>> = {
  'slides.ko.md': 'ko.md',
  'slides.en.md': 'en.md',
  'slides.sh': 'solution.sh',
};

/** Where a part is described in `lab.yaml`. */
export const pathOf = ({ file }: SteppedLab, { step, kind }: Part): Path => [
  'steps',
  file.steps.findIndex(({ id }) => id === step),
  kind,
];

/** The files that a part has in its step's folder: the path that each has in the part, and the one that its author knows. */
export function ownPathsOf(files: LabFiles, { step, kind }: Part): Map<string, string> {
  const folder = `steps/${step}/`;

  return new Map(
    Object.keys(files).flatMap((path) => {
      const name = path.slice(folder.length);
      const ofSlides = entryOf(SLIDES_FILES, name);
      const isOwn =
        path.startsWith(folder) && (kind === 'slides' ? ofSlides || !/\.(md|sh|yaml)$/.test(name) : !ofSlides);
      return isOwn ? [[ofSlides ?? name, path] as const] : [];
    }),
  );
}

/** An entry takes the place of the one that has its id. */
function merged<Entry extends { readonly id?: string }>(taken: readonly Entry[] = [], own: readonly Entry[] = []) {
  const replacementOf = (entry: Entry) => own.find(({ id }) => id !== undefined && id === entry.id);
  const kept = taken.map((entry) => replacementOf(entry) ?? entry);
  return [...kept, ...own.filter((entry) => !kept.includes(entry))];
}

/** The first hint that fits is given, so a taken one could never follow an own one without a condition. */
function mergedHints(taken: LabFile['hints'] = [], own: LabFile['hints'] = []) {
  const covered = own.flatMap(({ goal, when }) => (when === undefined ? goal : []));
  const reachable = taken
    .map((hint) => ({ ...hint, goal: [hint.goal].flat().filter((id) => !covered.includes(id)) }))
    .filter(({ goal }) => goal.length > 0);

  return [...own, ...reachable];
}

function exerciseFields(exercise: ExerciseFile, taken: Partial<LabFile>, machines: string[]) {
  const { lab, replace, without, unscored, rebuilds, ends, ...own } = exercise;
  const tolerated = [taken.tolerated ?? [], own.tolerated ?? []];
  const hints = mergedHints(taken.hints, own.hints);

  return {
    ...taken,
    ...own,
    goals: [...merged(taken.goals, own.goals).map(withOwnWork), ...guardsOf(exercise)],
    // A lab with any hint must have one for every goal, so the guards get theirs only beside others.
    hints: hints.length > 0 ? [...hints, ...guardHintsOf(exercise, own.machines ?? taken.machines ?? machines)] : [],
    exam: merged(taken.exam, own.exam),
    promises: merged(taken.promises, own.promises),
    tolerated: tolerated.includes('all') ? 'all' : tolerated.flat(),
    exempt: [...(taken.exempt ?? []), ...(own.exempt ?? [])],
  };
}

const SECTION = /^## /m;

/** The taken text tells of its own lab's machines before its first section. A step's text without sections replaces only that. */
function textsOf(taken: LabFiles, own: LabFiles): LabFiles {
  const textIn = (language: Language) => {
    const [introduction, text] = [textFor(own, language), textFor(taken, language)];
    const sections = text.search(SECTION);
    if (introduction === '') return text;

    return SECTION.test(introduction) || sections < 0
      ? introduction
      : `${introduction.trimEnd()}\n\n${text.slice(sections)}`;
  };

  return { 'ko.md': textIn('ko'), 'en.md': textIn('en') };
}

async function takenBy(stepped: SteppedLab, part: Part, exercise: ExerciseFile, read: ReadLabFiles): Promise<TakenLab> {
  const { source } = stepped;
  const path = pathOf(stepped, part);
  const { lab } = exercise;

  if (lab === undefined) {
    const needing = (['replace', 'without', 'unscored'] as const).filter((field) => exercise[field]);
    if (needing.length > 0)
      throw new LabError(needing.map((field) => source.problem([...path, field], STEPS.noLab(field))));
    return { fields: {}, files: {} };
  }

  const files = await placed(source.place([...path, 'lab']), () => read(lab));
  return takeLab(exercise, files, (within, mistake) => source.problem([...path, ...within], mistake));
}

/** The files of one part of the lab `files`. Throws LabError. */
export async function partFiles(files: LabFiles, part: Part, read: ReadLabFiles): Promise<LabFiles> {
  const stepped = readSteppedLab(files);
  const { steps, topology, ...common } = stepped.file;
  const { slides, exercise = {} } = steps.find(({ id }) => id === part.step) as StepFile;
  const own = Object.fromEntries(
    [...ownPathsOf(files, part)].map(([name, path]) => [name, entryOf(files, path) as string]),
  );

  const previous = stepped.parts[part.position - 1];
  const startFiles = previous
    ? []
    : Object.entries(files).filter(([path]) => ['before.sh', common.world].includes(path));
  const labOf = (fields: object, content: LabFiles): LabFiles => ({
    ...content,
    ...Object.fromEntries(startFiles),
    'lab.yaml': JSON.stringify({
      ...common,
      ...fields,
      ...(previous ? { after: previous.id } : { topology }),
      id: part.id,
      title: part.title,
      part: { of: part.of, kind: part.kind, position: part.position },
    }),
  });

  // Slides have no test, and no help but their text and their own hints.
  if (part.kind === 'slides')
    return labOf({ ...slides, tolerated: 'all', unaided: true }, { ...own, ...textsOf({}, own) });

  const taken = await takenBy(stepped, part, exercise, read);
  return labOf(exerciseFields(exercise, taken.fields, common.machines), {
    ...taken.files,
    ...own,
    ...textsOf(taken.files, own),
  });
}
