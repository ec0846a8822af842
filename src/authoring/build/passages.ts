/** Turns the steps of explicit Markdown into commands. */
import { playedSteps } from '../explicit/checksum';
import { isCommandStep } from '../explicit/commands';
import { fencedAt } from '../explicit/fences';
import { marksIn } from '../explicit/marks';
import type { Cell, ExerciseStep, ExplicitExercise } from '../explicit/model';
import { type Command, editedFile, type Passage, type Role } from './command';

/** By the index of its step. Steps that are only shown have none. */
export type Commands = ReadonlyMap<number, Command>;

const isEdit = ({ reading, text }: ExerciseStep) => (reading.file ?? editedFile(text)) !== undefined;

export function commandsOf({ steps, settings }: ExplicitExercise): Commands {
  const played = playedSteps(steps);
  let role: Role | undefined;

  const commandOf = ({ reading, text, line, comments, input, output }: ExerciseStep, at: number): Command => {
    const { action, user, orRoot, file, write, isTask, isHidden } = reading;
    const edited = file ? undefined : editedFile(text);
    const writing = edited === undefined ? undefined : played.slice(at + 1).find(isEdit)?.reading;
    const opensEditor = writing !== undefined && writing.file === edited;

    // Students must open the editor where its text is written.
    const { machines, node } = opensEditor ? writing : reading;
    if (node === 'active' || node === 'standby') role = { name: node };

    return {
      command: file ? `vi ${file}` : text,
      line,
      user,
      needsUser: !orRoot,
      comments,
      input,
      output,
      machines: node ? machines.slice(0, 1) : machines,
      candidates: node && (machines.length > 1 ? machines : (settings.nodes ?? machines)),
      role: node && node !== 'any' ? role : undefined,
      mayFail: action !== 'run',
      mustFail: action === 'fails',
      isTask,
      file: file ? { path: file, lines: text.split('\n'), write, isExcerpt: isHidden } : undefined,
      opensEditor,
    };
  };
  return new Map(played.map((step, at) => [step.index, commandOf(step, at)]));
}

/** Without its marks, and without the commands that students mustn't see. */
function proseOf({ lines, steps }: Cell): string[] {
  const written = lines.join('\n');
  const text = marksIn(written).reduceRight((prose, { from, comment, to }, at) => {
    const { isTask, isHidden } = steps[at]?.reading ?? {};
    const kept = isTask || isHidden ? `${prose.slice(0, from)}…` : prose.slice(0, comment);
    return kept + prose.slice(to);
  }, written);
  return text.split('\n');
}

function passageOf(cell: Cell, all: Commands): Passage {
  const { kind, line, steps } = cell;
  const commands = steps.flatMap(({ index }) => all.get(index) ?? []);
  if (kind === 'prose') return { part: { kind, line, lines: proseOf(cell), info: '' }, commands };

  const [first] = steps;
  const passage = (info: string, lines: readonly string[]): Passage => ({
    part: { kind: 'code', line: line + 1, lines, info },
    commands,
    // Nothing is left of a task that isn't played.
    isHidden: first?.reading.isHidden || (first?.reading.isTask && commands.length === 0),
  });

  const block = fencedAt(cell.lines, 0);
  if (!first) return passage(block?.info ?? '', block?.lines ?? []);

  const lines = steps.flatMap(({ comments, text, input, output }) => [
    ...comments,
    ...text.split('\n'),
    ...input,
    ...output,
  ]);
  return passage(first.language, lines);
}

export function passagesOf({ cells }: ExplicitExercise, commands: Commands): Passage[] {
  const isTyped = (cell?: Cell) =>
    cell?.kind === 'block' &&
    cell.steps.some((step) => isCommandStep(step) && commands.has(step.index) && !step.reading.isHidden);

  // Blocks that touch may differ only in words that students don't see.
  const joined: Cell[] = [];
  for (const cell of cells) {
    const last = isTyped(cell) && isTyped(joined.at(-1)) ? joined.pop() : undefined;
    joined.push(last ? { ...last, steps: [...last.steps, ...cell.steps] } : cell);
  }
  return joined.map((cell) => passageOf(cell, commands));
}
