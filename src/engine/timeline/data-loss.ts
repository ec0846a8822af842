/** Finds the undo step before a line that lost data. Undo steps outlast a reload, unlike the causes in the orders' ledger. */
import type { Command } from '../../analysis/diagnosis/cause';
import { followLabOrders } from '../../analysis/orders/lab-orders';
import { cautionsOf } from '../../lab/effects/cautions';
import type { CautionId } from '../../lab/effects/cautions/messages';
import type { OrderLedger } from '../../world/orders';
import type { World } from '../../world/world';
import type { EngineContext } from '../context';
import type { Checkpoint } from './checkpoints';
import { leadsTo } from './leads-to';
import { forkAt } from './time-travel';

const DESTRUCTIVE: readonly CautionId[] = ['discardedData', 'rawWrite', 'formatted'];

interface Step {
  readonly checkpoint: Checkpoint;
  /** The world at the next step. */
  readonly after: World;
}

interface Loss {
  readonly checkpoint: Checkpoint;
  readonly line: Command;
}

/** The steps that led to the present, without those of abandoned branches and of earlier attempts. */
function stepsOf({ persistence, world }: EngineContext): Step[] {
  const { all } = persistence.checkpoints;
  const restart = all.findLastIndex(({ label }) => ['reset', 'import', 'backup'].includes(label));
  const path = all.slice(restart + 1).filter((checkpoint) => leadsTo(checkpoint.world, world));

  return path.map((checkpoint, at) => ({ checkpoint, after: path[at + 1]?.world ?? world }));
}

/** Undefined for a fault's step. */
function firstLineOf({ label }: Checkpoint): Command | undefined {
  const [, machine, text] = /^(\S+)# (.*)$/s.exec(label) ?? [];
  return machine && text ? { machine, text } : undefined;
}

/** Pasted lines share one step, whose label has only the first. */
const hasLine = ({ checkpoint, after }: Step, line: Command): boolean =>
  after.history.some(
    ({ id, kind, machine, facts }) =>
      id >= checkpoint.world.sequence &&
      kind === 'command.typed' &&
      machine === line.machine &&
      String(facts.line).trim() === line.text.trim(),
  );

function isDestructive({ checkpoint, after }: Step, { machine }: Command): boolean {
  const cautions = cautionsOf({ machine, before: checkpoint.world, after, settled: after });
  return cautions.some(({ id }) => DESTRUCTIVE.includes(id));
}

/** The steps from which an order that is lost now was doomed, oldest first. DRBD's victim keeps its copy until the peer connects. */
function stepsLosingOrders(steps: readonly Step[]): Step[] {
  const [first, last] = [steps[0]?.checkpoint.world, steps.at(-1)?.after];
  if (!first || !last) return [];

  let ledger: OrderLedger | undefined = followLabOrders(first);
  if (!ledger && !followLabOrders(last)) return [];

  const doomedIn = (known?: OrderLedger) =>
    known?.orders.flatMap(({ id, loss, pendingLoss }) => (loss || pendingLoss ? id : [])) ?? [];
  const doomedAt = new Map<string, Step>();
  for (const step of steps) {
    const earlier = doomedIn(ledger);
    ledger = followLabOrders(step.after, ledger);
    for (const id of doomedIn(ledger)) if (!earlier.includes(id)) doomedAt.set(id, step);
  }

  const lost = ledger?.orders.filter(({ loss, outcome }) => loss && outcome === 'confirmed') ?? [];
  return steps.filter((step) => lost.some(({ id }) => doomedAt.get(id) === step));
}

function breaksGuard({ labSession: { view } }: EngineContext): boolean {
  const isUnmet = (id: string) => view?.verdicts.some(({ goal, verdict }) => goal === id && verdict === 'unmet');
  return view?.goals.some(({ id, guard }) => guard && isUnmet(id)) ?? false;
}

function findLoss(engine: EngineContext, blamed: Command | null): Loss | undefined {
  const steps = stepsOf(engine);
  const losing = stepsLosingOrders(steps);

  const own =
    blamed && steps.findLast((step) => hasLine(step, blamed) && (losing.includes(step) || isDestructive(step, blamed)));
  if (own) return { checkpoint: own.checkpoint, line: blamed };

  // Some labs have their students lose orders on purpose. No guard objects to that.
  const checkpoint = breaksGuard(engine) ? losing[0]?.checkpoint : undefined;
  const line = checkpoint && firstLineOf(checkpoint);
  return line && { checkpoint, line };
}

function reachableLoss(engine: EngineContext, blamed: Command | null): Loss | undefined {
  const loss = engine.policy.offersCauses ? findLoss(engine, blamed) : undefined;
  return loss && !engine.examClock.forbids(loss.checkpoint.world) ? loss : undefined;
}

/** The line that lost data, if undo may go back to before it. `blamed` is the line on a card. */
export const lineOfLoss = (engine: EngineContext, blamed: Command | null): Promise<Command | null> =>
  engine.act(() => reachableLoss(engine, blamed)?.line ?? null);

/** Goes back to before that line, and returns it. The later work becomes an undo step. */
export const undoLoss = (engine: EngineContext, blamed: Command | null): Promise<Command | null> =>
  engine.act(() => {
    const loss = reachableLoss(engine, blamed);
    if (loss) forkAt(engine, loss.checkpoint, engine.timeline.branch);

    return loss?.line ?? null;
  });
