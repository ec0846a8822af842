/** Finds the undo step before a line that lost data. A line is named only if it is known to be the one. */
import type { Command } from '../../analysis/diagnosis/cause';
import { followLabOrders } from '../../analysis/orders/lab-orders';
import { lossNamedIn } from '../../analysis/orders/named-losses';
import type { TypedCommand } from '../../explain/work/line';
import { cautionsOf } from '../../lab/effects/cautions';
import type { CautionId } from '../../lab/effects/cautions/messages';
import { onlyLooks } from '../../views/account/fault-line';
import type { HistoryEntry } from '../../world/history';
import type { Order, OrderLedger } from '../../world/orders';
import type { EngineContext } from '../context';
import { publicViewOf } from '../feeds/public-view';
import type { Checkpoint } from './checkpoints';
import { forkAt } from './time-travel';
import { entriesOf, firstLineOf, type Step, stepsOf } from './undo-steps';

const DESTRUCTIVE: readonly CautionId[] = ['discardedData', 'rawWrite', 'formatted'];

type LostOrder = Pick<Order, 'number' | 'item' | 'loss'>;

interface Loss {
  readonly checkpoint: Checkpoint;
  readonly line: TypedCommand;
  /** The first line that is undone. Pasted lines share one step. */
  readonly first: Command;
}

const isLine = (entry: HistoryEntry | undefined, { machine, text }: Command): boolean =>
  entry?.kind === 'command.typed' && entry.machine === machine && entry.facts.line.trim() === text.trim();

/** A step's worlds can't tell which of several lines did the harm, so it must have only one that does more than look. */
function destructiveLineOf(step: Step): HistoryEntry | undefined {
  const { checkpoint, after } = step;
  const line = firstLineOf(checkpoint);
  const [only, ...others] = entriesOf(step).filter(
    (entry) => entry.kind === 'command.typed' && !onlyLooks(entry.facts.line),
  );
  if (!line || !isLine(only, line) || others.length > 0) return undefined;

  const worlds = { machine: line.machine, before: checkpoint.world, after, settled: after };
  const cautions = cautionsOf(worlds, { kind: 'result', end: after });
  return cautions.some(({ id }) => DESTRUCTIVE.includes(id)) ? only : undefined;
}

/** An order is lost by the step from which it was doomed: DRBD's victim keeps its copy until the peer connects. */
function ordersLostIn(steps: readonly Step[]): LostOrder[] {
  const [first, last] = [steps[0]?.checkpoint.world, steps.at(-1)?.after];
  if (!first || !last) return [];

  let ledger: OrderLedger | undefined = followLabOrders(first);
  if (!ledger && !followLabOrders(last)) return [];

  const doomedIn = (known?: OrderLedger) =>
    known?.orders.flatMap(({ id, loss, pendingLoss }) => (loss || pendingLoss ? id : [])) ?? [];
  const causes = new Map<string, HistoryEntry | undefined>();
  for (const step of steps) {
    const earlier = doomedIn(ledger);
    ledger = followLabOrders(step.after, ledger);

    const doomed = doomedIn(ledger).filter((id) => !earlier.includes(id));
    const cause = doomed.length > 0 ? destructiveLineOf(step) : undefined;
    for (const id of doomed) causes.set(id, cause);
  }

  return (ledger?.orders ?? []).flatMap(({ id, number, item, outcome, loss }) =>
    loss && outcome === 'confirmed' ? { number, item, loss: { ...loss, cause: loss.cause ?? causes.get(id) } } : [],
  );
}

/** The displayed ledger knows more causes than the undo steps do, but not after a reload or in a challenge. */
function lostOrders(engine: EngineContext, steps: readonly Step[]): LostOrder[] {
  const displayed = publicViewOf(engine).orders?.orders.filter(({ state }) => state === 'lost') ?? [];
  return displayed.some(({ loss }) => loss?.cause) ? displayed : ordersLostIn(steps);
}

function reasonsOfBrokenGuards({ labSession: { view } }: EngineContext): string {
  const isGuard = (goal: string) => view?.goals.some(({ id, guard }) => guard && id === goal);
  const broken = view?.verdicts.filter(({ goal, verdict }) => verdict === 'unmet' && isGuard(goal)) ?? [];

  return broken.map(({ reason }) => reason?.en ?? '').join('\n');
}

function lossBy(cause: HistoryEntry | undefined, steps: readonly Step[]): Loss | undefined {
  if (cause?.kind !== 'command.typed' || !cause.machine) return undefined;

  const line = { machine: cause.machine, text: cause.facts.line.trim() };
  const step = steps.find((each) => entriesOf(each).some((entry) => entry.id === cause.id && isLine(entry, line)));
  const first = step && firstLineOf(step.checkpoint);
  return first && { checkpoint: step.checkpoint, line: { ...line, entryId: cause.id }, first };
}

function lossByBlamed(blamed: Command, orders: readonly LostOrder[], steps: readonly Step[]): Loss | undefined {
  const cause =
    orders.map(({ loss }) => loss?.cause).find((each) => isLine(each, blamed)) ??
    steps
      .filter((step) => entriesOf(step).some((entry) => isLine(entry, blamed)))
      .map(destructiveLineOf)
      .findLast((each) => isLine(each, blamed));

  const loss = lossBy(cause, steps);
  return loss && { ...loss, line: { ...blamed, entryId: loss.line.entryId } };
}

function findLoss(engine: EngineContext, blamed: Command | null): Loss | undefined {
  const steps = stepsOf(engine);
  const orders = lostOrders(engine, steps);

  const own = blamed && lossByBlamed(blamed, orders, steps);
  if (own) return own;

  // Some labs have their students lose orders on purpose. No guard names those.
  return lossBy(lossNamedIn(reasonsOfBrokenGuards(engine), orders)?.loss.cause, steps);
}

function reachableLoss(engine: EngineContext, blamed: Command | null): Loss | undefined {
  const loss = engine.policy.offersCauses ? findLoss(engine, blamed) : undefined;
  return loss && !engine.examClock.forbids(loss.checkpoint.world) ? loss : undefined;
}

/** The line that lost data, if undo may go back to before it. `blamed` is the line on a card. */
export const lineOfLoss = (engine: EngineContext, blamed: Command | null): Promise<TypedCommand | null> =>
  engine.act(() => reachableLoss(engine, blamed)?.line ?? null);

/** Goes back to before that line's step, and returns the step's first line. The later work becomes an undo step. */
export const undoLoss = (engine: EngineContext, blamed: Command | null): Promise<Command | null> =>
  engine.act(() => {
    const loss = reachableLoss(engine, blamed);
    if (loss) forkAt(engine, loss.checkpoint, engine.timeline.branch);

    return loss?.first ?? null;
  });
