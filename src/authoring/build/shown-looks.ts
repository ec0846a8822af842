/** Whether a command that only looks is run or shown makes no difference to the lab, so the author needn't be asked. */
import { weakMemoize } from '../../kernel/memoize';
import type { World } from '../../world/world';
import { isCommandStep } from '../explicit/commands';
import type { ExerciseStep } from '../explicit/model';
import { runStep } from '../run-step';
import { editedFile } from './command';
import { hasEffect } from './play-step';
import { SETS_UP_SHELL, WATCHES } from './script-form';

/** Each correction plays the text again, mostly in the same worlds. */
const answersIn = weakMemoize((_world: World) => new Map<string, Promise<boolean>>());

async function onlyLooks(world: World, machine: string, command: string): Promise<boolean> {
  const step = { machine, user: 'root', command };
  const outcome = await runStep(world, step);

  // A silent command may have changed nothing only because an earlier step was misread.
  return outcome.status === 0 && outcome.stdout !== '' && !(await hasEffect(world, step, outcome));
}

/** For a command that is shown by a guess, tries it in a copy of the world before it. */
export async function wouldOnlyLook(step: ExerciseStep, world: World): Promise<boolean> {
  const { text, reading } = step;
  const [machine] = reading.machines;
  const isLeftOut = reading.action === 'show' && reading.doubts.includes('run');
  if (!isLeftOut || !isCommandStep(step) || !machine || editedFile(text) || SETS_UP_SHELL.test(text)) return false;
  if (WATCHES.test(text)) return true;

  const key = `${machine}# ${text}`;
  const answer = answersIn(world).get(key) ?? onlyLooks(world, machine, text);
  answersIn(world).set(key, answer);
  return answer;
}
