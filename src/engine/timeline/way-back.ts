/** Goes back to before the line that a card says to undo. */
import type { Command } from '../../analysis/diagnosis/cause';
import type { TypedCommand } from '../../explain/work/line';
import { onlyLooks } from '../../views/account/fault-line';
import type { EngineContext } from '../context';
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

/** How many other commands would be taken back, apart from those that only look. Null if undo may not go there. */
export const findWayBack = (engine: EngineContext, line: TypedCommand): Promise<{ later: number } | null> =>
  engine.act(() => {
    const steps = stepsFrom(engine, line);
    const changes = steps.flatMap(commandsIn).filter(({ text }) => !onlyLooks(text));

    return steps.length > 0 ? { later: Math.max(changes.length - 1, 0) } : null;
  });

/** Returns the first line that is undone, since pasted lines share one step. The later work becomes an undo step. */
export const goBackBefore = (engine: EngineContext, line: TypedCommand): Promise<Command | null> =>
  engine.act(() => {
    const [step] = stepsFrom(engine, line);
    if (!step) return null;

    forkAt(engine, step.checkpoint, engine.timeline.branch);
    return firstLineOf(step.checkpoint) ?? line;
  });
