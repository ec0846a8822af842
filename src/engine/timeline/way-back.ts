/** Goes back to before the line that a card says to undo. */
import type { Command } from '../../analysis/diagnosis/cause';
import type { TypedCommand } from '../../explain/work/line';
import { entryOf } from '../../kernel/records';
import { spentTries } from '../../simulation/answers';
import { onlyLooks } from '../../views/account/fault-line';
import type { World } from '../../world/world';
import type { EngineContext } from '../context';
import type { TakenBack } from '../view';
import { forkAt } from './time-travel';
import { entriesOf, firstLineOf, type Step, stepsOf } from './undo-steps';

const firstRowOf = (text: string) => (text.split('\n', 1)[0] as string).trim();

const commandsIn = (step: Step): TypedCommand[] =>
  entriesOf(step).flatMap((entry) =>
    entry.kind === 'command.typed' && entry.machine
      ? { machine: entry.machine, text: entry.facts.line, entryId: entry.id }
      : [],
  );

/** The steps that would be undone, or none. Without an entry, only the line's first use is sure to precede the harm. */
function stepsFrom(engine: EngineContext, line: TypedCommand): Step[] {
  const isLine = ({ machine, text, entryId }: TypedCommand) =>
    machine === line.machine && firstRowOf(text) === firstRowOf(line.text) && entryId === (line.entryId ?? entryId);

  const steps = engine.policy.offersCauses ? stepsOf(engine) : [];
  const at = steps.findIndex((step) => commandsIn(step).some(isLine));

  const step = steps[at];
  return step && !engine.examClock.forbids(step.checkpoint.world) ? steps.slice(at) : [];
}

/** Wrong answers to a question with limited tries are given again, so those stay. */
function answersLost(left: World, to: World): number {
  const isGivenAgain = (goal: string, text: string) =>
    spentTries(left, to).some((spent) => spent.goal === goal && spent.text === text);

  return Object.entries(left.lab?.answers ?? {}).filter(
    ([goal, text]) => entryOf(to.lab?.answers, goal) !== text && !isGivenAgain(goal, text),
  ).length;
}

const isOtherAction = ({ checkpoint }: Step): boolean =>
  !firstLineOf(checkpoint) && !checkpoint.label.startsWith('lab answer ');

/** Null if undo may not go there. */
export const findWayBack = (engine: EngineContext, line: TypedCommand): Promise<TakenBack | null> =>
  engine.act(() => {
    const steps = stepsFrom(engine, line);
    const [first] = steps;
    if (!first) return null;

    const changes = steps.flatMap(commandsIn).filter(({ text }) => !onlyLooks(text));

    return {
      commands: Math.max(changes.length - 1, 0),
      answers: answersLost(engine.world, first.checkpoint.world),
      hasOtherActions: steps.some(isOtherAction),
    };
  });

/** Returns the first line that is undone, since pasted lines share one step. The later work becomes an undo step. */
export const goBackBefore = (engine: EngineContext, line: TypedCommand): Promise<Command | null> =>
  engine.act(() => {
    const [step] = stepsFrom(engine, line);
    if (!step) return null;

    forkAt(engine, step.checkpoint, engine.timeline.branch);
    return firstLineOf(step.checkpoint) ?? line;
  });
