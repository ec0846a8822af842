/** Whether a command that only looks is run or shown makes no difference to the lab, so the author needn't be asked. */
import { weakMemoizeBy } from '../../kernel/memoize';
import { entryOf } from '../../kernel/records';
import { Sandbox } from '../../simulation/scripts/sandbox';
import { MistakeError } from '../../text/mistake';
import type { World } from '../../world/world';
import { isCommandStep } from '../explicit/commands';
import type { ExerciseStep } from '../explicit/model';
import { hasEffect, TIMED_OUT } from '../run-step';
import type { Step } from '../script-text';
import { editedFile } from './command';
import { SETS_UP_SHELL, WATCHES } from './script-form';

/** A look is quick. A command that needs more time or work than this keeps its mark. */
const LOOK_MAX_MS = 10_000;
const LOOK_MAX_TURNS = 3_000;

const WRITES_FILE = />(?![>&]| *\/dev\/null)/;
const SEVERAL_COMMANDS = /[;\n]|&&|\|\|/;

async function tryLook(world: World, { machine, user, command }: Step): Promise<boolean> {
  if (entryOf(world.machines, machine)?.power !== 'running') return false;

  const copy = new Sandbox(world, { turns: LOOK_MAX_TURNS }).headless();
  try {
    const result = await copy.command(machine, command, { user, limit: LOOK_MAX_MS });
    const hasWorked = result.status === 0 || (result.status === TIMED_OUT && WATCHES.test(command));

    // A silent command may have changed nothing only because an earlier step was misread.
    return hasWorked && result.stdout !== '' && !(await hasEffect(world, copy.world, command));
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return false;
  }
}

/** Each correction plays the text again, mostly in the same worlds. */
const onlyLooks = weakMemoizeBy(tryLook, ({ machine, command }) => `${machine}# ${command}`);

/** For a command that is shown by a guess, tries it in a copy of the world before it. */
export async function wouldOnlyLook(step: ExerciseStep, world: World): Promise<boolean> {
  const { text, reading } = step;
  const [machine] = reading.machines;
  const isLeftOut = reading.action === 'show' && reading.doubts.includes('run');
  if (!isLeftOut || !isCommandStep(step) || !machine || editedFile(text) || SETS_UP_SHELL.test(text)) return false;

  if (WATCHES.test(text)) {
    if (WRITES_FILE.test(text)) return false;
    if (!SEVERAL_COMMANDS.test(text)) return true;
  }
  return onlyLooks(world, { machine, user: 'root', command: text });
}
