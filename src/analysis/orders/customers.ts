/**
 * Starts, stops and runs the customers. Their state is `world.orders`, but a task drives them and not an event, so the
 * forks that grade or stress a cluster have no customers.
 */
import { matchesKind } from '../../kernel/history-kinds';
import { weakMemoize } from '../../kernel/memoize';
import { assignPlain } from '../../kernel/plain';
import type { Runtime } from '../../kernel/runtime';
import type { Task } from '../../kernel/tasks';
import type { WorldCopy } from '../../network/clients';
import type { Translated } from '../../text/translated';
import type { Customers } from '../../world/orders';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { type Observation, observe } from '../judge/observe';
import { holdingsOf } from './holdings';
import { reconcile } from './reconcile';
import { checkAnswer, playRound } from './round';
import { findShop, openSessions, type Shop } from './sessions';

const FIRST_NUMBER = 1001;
const ROUND_MS = 3000;

/** Every write makes the monitors run again. An idle cluster gets fewer orders, so that hours still pass quickly. */
const IDLE_AFTER_MS = 300_000;
const IDLE_ROUND_MS = 60_000;

const NO_SERVICE: Translated = {
  ko: '주문을 받으려면 파일 시스템이나 데이터베이스가 있는 서비스가 실행 중이어야 합니다.',
  en: 'Customers need a running service with a file system or a database.',
};

export const canTakeOrders = (observation: Observation): boolean => findShop(observation) !== undefined;

function store(copy: WorldCopy, customers: Customers): void {
  if (customers !== copy.world.orders) copy.transact((world) => assignPlain(world, 'orders', customers));
}

const newCustomers = (shop: Shop, now: Millis): Customers => ({
  ...shop,
  copies: [],
  orders: [],
  archived: 0,
  isRunning: true,
  nextNumber: FIRST_NUMBER,
  startedAt: now,
  lastRoundAt: now,
  attempts: [],
  refused: 0,
  lostEarlier: 0,
  waitedMs: 0,
  isWaiting: false,
});

/** Places the first order, or returns why it can't. Stopped customers carry on, unless the data is now elsewhere. */
export function startCustomers(copy: WorldCopy): Translated | undefined {
  const { orders: earlier, now } = copy.world;
  if (earlier?.isRunning) return undefined;

  const observation = observe(copy.world);
  const shop = findShop(observation);
  if (earlier && (!shop || shop.place.directory === earlier.place.directory)) {
    store(copy, playRound(copy, { ...earlier, isRunning: true, startedAt: now }));
    return undefined;
  }

  const sessions = shop ? openSessions(copy, observation, shop) : [];
  if (!shop || sessions.length === 0) return NO_SERVICE;
  if (sessions.every((session) => 'untried' in session)) return sessions[0]?.untried;

  store(copy, playRound(copy, newCustomers(shop, now)));
  return undefined;
}

/** The ledger stays, and still follows what becomes of the orders. */
export function stopCustomers(copy: WorldCopy): void {
  const { orders: customers, now } = copy.world;
  if (!customers?.isRunning) return;

  store(copy, {
    ...customers,
    isRunning: false,
    orders: customers.orders.map((order) => checkAnswer(order, [])),
    waitedMs: customers.waitedMs + (customers.isWaiting ? now - customers.lastRoundAt : 0),
    isWaiting: false,
  });
}

/** Timers and the scheduler's periodic check leave entries in an idle cluster too. */
const lastActivityIn = weakMemoize(
  (history: World['history']): Millis =>
    history.findLast(({ kind }) => !matchesKind(kind, ['pacemaker.transition', 'unit.*']))?.time ?? 0,
);

function nextRoundAt({ orders: customers, history }: World): Millis | undefined {
  if (!customers?.isRunning) return undefined;

  const { lastRoundAt, startedAt } = customers;
  const isIdle = lastRoundAt - Math.max(startedAt, lastActivityIn(history)) >= IDLE_AFTER_MS;
  return lastRoundAt + (isIdle ? IDLE_ROUND_MS : ROUND_MS);
}

/** Waits for the next round, or for a change that concerns the ledger. Returns the cause of that change. */
async function nextChange(runtime: Runtime, task: Task): Promise<number | null> {
  const { orders: customers, now } = runtime.world;
  const dueAt = nextRoundAt(runtime.world);
  let seen = customers && holdingsOf(runtime.world, customers);

  const isOutdated = (world: World) => {
    const last = seen;
    seen = customers && holdingsOf(world, customers);
    return customers && seen !== last && reconcile(customers, world, null) !== customers;
  };
  const probe = () => {
    const { world } = runtime;
    return world.orders !== customers || nextRoundAt(world) !== dueAt || isOutdated(world) ? world.cause : undefined;
  };

  return (await task.until(probe, dueAt === undefined ? undefined : Math.max(0, dueAt - now))) ?? null;
}

/** Runs the customers of a runtime's world, whenever it has any, until the returned function is called. */
export function attachCustomers(runtime: Runtime): () => void {
  const running = runtime.spawn('customers', async (task) => {
    task.cause = null;

    for (let cause: number | null = null; ; cause = await nextChange(runtime, task)) {
      const { world } = runtime;
      if (!world.orders) continue;

      const customers = reconcile(world.orders, world, cause);
      const isDue = world.now >= (nextRoundAt(world) ?? Number.POSITIVE_INFINITY);
      store(runtime, isDue ? playRound(runtime, customers) : customers);
    }
  });
  return () => running.interrupt('detached');
}
