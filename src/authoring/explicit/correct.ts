/** Applies an author's corrections to explicit Markdown. */

import { isCommandStep } from './commands';
import { normalized, withSettings } from './front-matter';
import type { Correction, Doubt, ExerciseStep, Reading, StepContent } from './model';
import { placeholdersIn } from './placeholders';
import { continued, newStep, printSteps } from './print';
import { readExplicit } from './read';
import { type Change, rewritten } from './rewrite';

type Of<Kind> = Extract<Correction, { kind: Kind }>;

const PROMPT = /^\s*(?:\[[^\]]*\] ?[#$]|[\w@:~/.-]+[#$]|\$) +/gm;

const without = (reading: Reading, ...settled: (Doubt | undefined)[]): Reading => ({
  ...reading,
  doubts: reading.doubts.filter((doubt) => !settled.includes(doubt)),
});

/** The machines of the nearest step that names any. */
const machinesNear = (index: number, all: readonly ExerciseStep[]) =>
  [...all.slice(0, index + 1).reverse(), ...all].find(({ reading }) => reading.machines.length > 0)?.reading.machines ??
  [];

function withReading(step: ExerciseStep, given: Partial<Reading>, all: readonly ExerciseStep[]): StepContent {
  const wasShown = step.reading.action === 'show';
  const action = given.action ?? (given.file && wasShown ? 'run' : step.reading.action);
  const machines = given.machines?.length ? given.machines : machinesNear(step.index, all);
  const orRoot = step.reading.orRoot && (given.user ?? step.reading.user) === step.reading.user;
  // A guess that outlived its question would pass for the author's choice.
  const write = action === 'show' && step.reading.doubts.includes('write') ? undefined : step.reading.write;
  const reading = without(
    { ...step.reading, write, ...(given.machines && { node: undefined }), ...given, action, machines, orRoot },
    given.action || given.file ? 'run' : undefined,
    given.machines || action === 'show' ? 'machine' : undefined,
    given.write || 'file' in given || action === 'show' ? 'write' : undefined,
  );

  // Nobody has been asked where a step runs that was only shown.
  const isUnplaced = wasShown && action !== 'show' && !given.machines && step.reading.doubts.includes('run');
  const doubts = isUnplaced ? [...reading.doubts, 'machine' as const] : reading.doubts;

  const becomesCommands = step.language !== 'sh' && !reading.file && action !== 'show';
  return {
    ...step,
    reading: { ...reading, doubts },
    ...(becomesCommands && { language: 'sh', text: step.text.replace(PROMPT, '') }),
  };
}

function joinedToPrevious(field: 'input' | 'output', index: number): Change {
  return (step, all) => {
    const moved = all[index];
    const previous = all[index - 1];
    if (!moved || (step !== moved && step !== previous)) return undefined;

    const canTake = previous && isCommandStep(previous) && (field === 'input' || previous.form === 'block');
    if (step === moved) return canTake ? [] : [withReading(step, { action: 'show' }, all)];
    if (!canTake) return undefined;

    const lines = [...moved.text.split('\n'), ...moved.input];
    if (field === 'output')
      return [{ ...step, output: [...step.output, ...moved.comments, ...lines, ...moved.output] }];
    return [{ ...step, input: [...step.input, ...lines], output: [...step.output, ...moved.output] }];
  };
}

function splitAtOutput(step: StepContent, at: number): StepContent[] | undefined {
  if (!step.output[at]?.trim()) return undefined;

  let end = at + 1;
  while (step.output[end - 1]?.endsWith('\\')) end++;

  const text = step.output
    .slice(at, end)
    .join('\n')
    .replace(PROMPT, '')
    .replace(/^\s*# */, '');
  const reading = without(step.reading, 'run');
  return [
    { ...step, reading, output: step.output.slice(0, at) },
    { ...newStep(text, { ...continued(reading), action: 'run' }), output: step.output.slice(end) },
  ];
}

function filled({ placeholder, value }: Of<'value'>): Change {
  const fill = (text: string) =>
    /^\w+$/.test(placeholder)
      ? text.replace(/\w+/g, (word) => (word === placeholder ? value : word))
      : text.replaceAll(placeholder, () => value);

  return (step, all) => {
    const text = fill(step.text);
    const input = step.input.map(fill);
    const isSame = text === step.text && input.join() === step.input.join();
    if (placeholder === '' || isSame || step.form === 'sentence') return undefined;

    const { action, doubts } = step.reading;
    const isReady =
      isCommandStep(step) &&
      action === 'show' &&
      doubts.includes('run') &&
      !placeholdersIn(text).some((name) => name.startsWith('<'));
    return [{ ...(isReady ? withReading(step, { action: 'run' }, all) : step), text, input }];
  };
}

function withAdded(markdown: string, { after, isBefore, text, reading }: Of<'add'>): string {
  const { steps } = readExplicit(markdown);
  const added = newStep(text.trimEnd(), {
    action: 'run',
    machines: machinesNear(after, steps),
    doubts: [],
    ...reading,
  });

  const next = isBefore ? steps[after] : steps[0];
  if (steps[after] && !isBefore)
    return rewritten(markdown, (step) => {
      if (step.index !== after) return undefined;
      return [step.form === 'sentence' ? { ...step, reading: without(step.reading, 'run') } : step, added];
    });

  if (next?.form === 'block')
    return rewritten(markdown, (step) => (step.index === next.index ? [added, step] : undefined));

  const lines = normalized(markdown).split('\n');
  return lines.toSpliced(next ? next.line - 1 : lines.length, 0, ...printSteps([added])).join('\n');
}

function withInserted(markdown: string, { line, text, reading }: Of<'insert'>): string {
  const block = printSteps([newStep(text, { action: 'run', machines: [], doubts: [], ...reading })]);
  return normalized(markdown)
    .split('\n')
    .toSpliced(line, 0, ...block)
    .join('\n');
}

function withConfirmedPlan(markdown: string): string {
  const answered = rewritten(markdown, (step) =>
    step.reading.doubts.length > 0 ? [{ ...step, reading: without(step.reading, 'run', 'machine') }] : undefined,
  );
  return withSettings(answered, { unconfirmed: undefined });
}

/** Throws LabError if settings are to be changed, and the present ones can't be read. */
export function corrected(markdown: string, correction: Correction): string {
  const changeOne = (index: number, change: Change) =>
    rewritten(markdown, (step, all) => (step.index === index ? change(step, all) : undefined));

  switch (correction.kind) {
    case 'reading':
      return rewritten(markdown, (step, all) =>
        correction.steps.includes(step.index) ? [withReading(step, correction.reading, all)] : undefined,
      );
    case 'confirmPlan':
      return withConfirmedPlan(markdown);
    case 'text':
      return changeOne(correction.step, (step) => [{ ...step, text: correction.text.trimEnd() }]);
    case 'input':
      return changeOne(correction.step, (step) => [isCommandStep(step) ? { ...step, input: correction.input } : step]);
    case 'isOutput':
      return rewritten(markdown, joinedToPrevious('output', correction.step));
    case 'isInput':
      return rewritten(markdown, joinedToPrevious('input', correction.step));
    case 'isCommand':
      return changeOne(correction.step, (step) => splitAtOutput(step, correction.at));
    case 'add':
      return withAdded(markdown, correction);
    case 'insert':
      return withInserted(markdown, correction);
    case 'remove':
      return changeOne(correction.step, () => []);
    case 'value':
      return rewritten(markdown, filled(correction));
    case 'settings':
      return withSettings(normalized(markdown), correction.settings);
  }
}
