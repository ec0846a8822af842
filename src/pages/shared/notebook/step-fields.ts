import { editedFile } from '../../../authoring/build/command';
import type { Correction, ExerciseStep, Reading, WriteMode } from '../../../authoring/explicit/model';
import { commandForChanges } from './line-changes';
import { isPlayable, readAs } from './readings';

/** What the form for a step holds. */
export interface StepFields {
  readonly content: 'commands' | 'file';
  readonly text: string;
  readonly machines: readonly string[];
  readonly user: string;
  readonly input: string;
  readonly file: string;
  /** Without it, the author is asked once the file turns out to exist. */
  readonly write?: WriteMode;
  /** The machine's file that `text` started from. */
  readonly opened?: { readonly file: string; readonly text: string };
}

export const emptyFields = (machines: readonly string[]): StepFields => ({
  content: 'commands',
  text: '',
  machines,
  user: '',
  input: '',
  file: '',
});

export const fieldsOfStep = (step: ExerciseStep, machines: readonly string[]): StepFields => ({
  content: step.language === 'sh' && !step.reading.file ? 'commands' : 'file',
  text: step.text,
  machines,
  user: step.reading.user ?? '',
  input: step.input.join('\n'),
  file: step.reading.file ?? '',
  write: step.reading.doubts.includes('write') ? undefined : step.reading.write,
});

export const fieldsOfEditor = ({ text, reading }: ExerciseStep, machines: readonly string[]): StepFields => ({
  ...emptyFields(machines),
  content: 'file',
  user: reading.user && text.startsWith('sudo ') ? 'root' : (reading.user ?? ''),
  file: editedFile(text) ?? '',
});

/** Lines that were taken for commands and their output, as one file's text. */
export const fieldsOfBlock = (steps: readonly ExerciseStep[], machines: readonly string[]): StepFields => ({
  ...emptyFields(machines),
  content: 'file',
  text: steps.flatMap(({ comments, text, input, output }) => [...comments, text, ...input, ...output]).join('\n'),
});

const readingOf = ({ content, machines, user, file, write }: StepFields): Partial<Reading> => ({
  machines,
  user: user.trim() || undefined,
  ...(content === 'file' && { file: file.trim(), write }),
});

function newContent(fields: StepFields, isHidden: boolean): { text: string; reading: Partial<Reading> } {
  const { opened, file, write, text } = fields;
  const before = opened?.file === file && write === 'replace' ? opened.text : undefined;

  // The other machines keep their own lines.
  if (before?.endsWith('\n') && text.trimEnd().startsWith(before))
    return newContent({ ...fields, text: text.slice(before.length), write: 'append' }, isHidden);

  const command = before && commandForChanges(file.trim(), before, text);
  const reading = readingOf(command ? { ...fields, content: 'commands' } : fields);

  return { text: command || text.trimEnd(), reading: { ...reading, action: 'run', isHidden } };
}

/** Whether the step would give every machine the whole of the file that was opened on one of them. */
export const copiesOpenedFile = (fields: StepFields): boolean =>
  fields.opened?.file === fields.file && newContent(fields, false).reading.write === 'replace';

export function addition(
  step: ExerciseStep,
  fields: StepFields,
  place: 'before' | 'after',
  isHidden = false,
): Correction {
  return { kind: 'add', after: step.index, isBefore: place === 'before', ...newContent(fields, isHidden) };
}

export function insertion(line: number, fields: StepFields, isHidden: boolean): Correction {
  return { kind: 'insert', line, ...newContent(fields, isHidden) };
}

/** The editor's command stays in the text, and the new step does its work. */
export function changeInEditor(step: ExerciseStep, fields: StepFields, isHidden: boolean): Correction[] {
  return [addition(step, fields, 'after', isHidden), readAs(step, { action: 'show' })];
}

export function replacement(steps: readonly ExerciseStep[], fields: StepFields): Correction[] {
  const removals = steps.map(({ index }): Correction => ({ kind: 'remove', step: index })).reverse();
  return [...steps.slice(-1).map((last) => addition(last, fields, 'after')), ...removals];
}

export function edits(step: ExerciseStep, before: StepFields, fields: StepFields): Correction[] {
  const { index } = step;
  if (fields.content !== before.content) return replacement([step], fields);

  const corrections = [
    readAs(step, {
      ...readingOf(fields),
      node: fields.machines === before.machines ? step.reading.node : undefined,
      ...(!isPlayable(step) && { action: 'run' }),
    }),
  ];
  if (fields.input !== before.input)
    corrections.push({ kind: 'input', step: index, input: fields.input ? fields.input.split('\n') : [] });
  if (fields.text !== before.text) corrections.push({ kind: 'text', step: index, text: fields.text.trimEnd() });
  return corrections;
}
