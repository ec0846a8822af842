import type { Command } from '../../analysis/diagnosis/cause';
import type { Explanation } from '../explanation';
import { MESSAGES } from '../messages';
import { remedyOf } from '../report';
import type { Blame } from './blame';
import type { Card } from './card';

const isStepOf = ({ steps = [] }: Blame, { machine, text }: Command) =>
  steps.some((step) => step.machine === machine && text.endsWith(step.command));

/** A repair was confirmed in one order, so two cards divide it only where one's commands all precede the other's. */
export function withRepairs(explanation: Explanation, [first, second]: readonly Blame[]): Card[] {
  const commands = explanation.repair ?? [];
  const border = second ? commands.findIndex((command) => isStepOf(second, command)) : -1;
  const isDivided = first && border > 0 && !commands.slice(border).some((command) => isStepOf(first, command));

  const repairs = isDivided
    ? [
        remedyOf({ ...explanation, repair: commands.slice(0, border), isRepaired: false }),
        remedyOf({ ...explanation, repair: commands.slice(border) }),
      ]
    : [remedyOf(explanation)];
  const shared = { text: explanation.repair ? MESSAGES.repairedAbove : MESSAGES.noRepair, commands: [] };
  return explanation.cards.map((card, at) => ({ ...card, repair: repairs[at] ?? shared }));
}
