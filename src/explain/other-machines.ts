/** A hint with `each` is written for one machine. A card gives it for all that need it. */
import type { Command } from '../analysis/diagnosis/cause';
import type { Lab } from '../lab/format/model';
import { type Advice, fits, ladderFor, tried } from '../lab/grading/advice';
import { commandOf, succeeds } from '../lab/grading/hint-command';
import type { World } from '../world/world';

/** Such a step must be over on one machine before it begins on the next. */
const DISRUPTS = /\b(reboot|restart|stop|standby|unstandby|destroy|shutdown|poweroff|fence|sleep|down)(?![\w-])/;

/** The commands of the same hint for other machines, as far as they would be the very next hints. */
export async function onOtherMachines(lab: Lab, world: World, { ladder, command }: Advice): Promise<Command[]> {
  if (!ladder?.when || !command || DISRUPTS.test(command.text)) return [];

  const waiting = new Set(
    lab.hints.filter((hint) => hint.at === ladder.at && hint.goal === ladder.goal && fits(hint, world)),
  );
  waiting.delete(ladder);
  // A trial has hints for several faults, and this one needn't be the first that fits.
  const later = { ...lab, hints: lab.hints.filter(({ at }) => at >= ladder.at) };

  const commands: Command[] = [];
  let before = waiting.size > 0 ? await tried(lab, world, command) : null;
  while (before) {
    const next = ladderFor(later, before, ladder.goal);
    const step = next && waiting.delete(next) ? await commandOf(next, before) : null;
    const after = step && (await succeeds(before, step)) ? await tried(lab, before, step) : null;
    if (!next || !step || !after || fits(next, after)) break;

    commands.push(step);
    before = after;
  }
  return commands;
}
