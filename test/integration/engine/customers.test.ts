import { expect, onTestFinished, test } from 'vitest';
import { appliesTo } from '../../../src/analysis/health/trials';
import { momentOf, runOf, runSchema } from '../../../src/engine/class/run';
import type { Engine } from '../../../src/engine/engine';
import { publicViewOf } from '../../../src/engine/feeds/public-view';
import { answer } from '../../../src/engine/labs/answer';
import { showText } from '../../../src/engine/labs/attempt';
import { setCustomers } from '../../../src/engine/orders/customers';
import { answerCustomers } from '../../../src/engine/orders/request';
import { memoryStore } from '../../../src/engine/persistence/stores';
import { openRun, shareRun } from '../../../src/engine/replay/shared-run';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';
import { openShop } from '../orders/shop';
import { open } from './learner';

const PATIENT = { timeout: 30_000 };

async function paused(...options: Parameters<typeof open>) {
  const learner = await open(...options);
  onTestFinished(() => learner.engine.close());
  learner.engine.setSpeed(0);
  await learner.engine.labLoaded();
  return learner;
}

async function ordersIn(engine: Engine) {
  await expect.poll(() => publicViewOf(engine).orders, PATIENT).not.toBeNull();
  return publicViewOf(engine).orders ?? expect.unreachable();
}

const confirmedIn = async (engine: Engine) => (await ordersIn(engine)).costs.confirmed;

/** At least that long. It goes through the engine's loop, because a second run beside that one can hang. */
async function wait(engine: Engine, seconds: number) {
  const end = engine.world.now + seconds * 1000;
  while (engine.world.now < end) await engine.loop.step();
}

test('customers stop, follow undo, the timeline and a reload, and their run replays exactly', async () => {
  const store = memoryStore();
  const { engine } = await paused('drbd', { store });
  await wait(engine, 10);
  const early = { time: engine.world.now, confirmed: await confirmedIn(engine) };
  expect(early.confirmed).toBeGreaterThan(1);

  await answerCustomers(engine, false);
  await wait(engine, 10);
  expect(await confirmedIn(engine)).toBe(early.confirmed);
  expect(publicViewOf(engine).canStartCustomers).toBe(true);

  expect(await engine.undo()).toBe('stop customers');
  await engine.fault({ kind: 'power', machine: 'node1', action: 'off' });
  await wait(engine, 40);
  const late = await confirmedIn(engine);
  expect(late).toBeGreaterThan(early.confirmed);

  await engine.look('present', early.time);
  expect(await confirmedIn(engine)).toBe(early.confirmed);
  await engine.look('present', null);

  await engine.save();
  const { engine: reloaded } = await paused('drbd', { store });
  await wait(reloaded, 10);
  expect(await confirmedIn(reloaded)).toBeGreaterThan(late);

  const { run, print } = await shareRun(reloaded);
  expect(await openRun(engine, run, engine.options.factory)).toEqual({ error: null, print });
});

test('a link without customers replays without them, and they can then be started', async () => {
  const { engine } = await paused('drbd');
  const { world, start } = await engine.startWorlds.of(null, 'after-practice-drbd');
  const from = { branch: { origin: { start }, entries: [], release: '1.1.0' }, entries: 0, time: world.now };
  await engine.replace(world, 'reset', { from });
  await wait(engine, 10);

  const { run } = await shareRun(engine);
  expect(await openRun(engine, run, engine.options.factory)).toMatchObject({ error: null });
  await wait(engine, 10);
  expect(engine.world.orders).toBeUndefined();

  expect(await answerCustomers(engine, true)).toBeNull();
  await wait(engine, 10);
  expect(await confirmedIn(engine)).toBeGreaterThan(1);

  const lecture = momentOf(runSchema.parse(runOf(engine.timeline.log.moment)));
  expect(lecture.branch.entries.at(-1)?.deed).toEqual({ kind: 'customers', running: true });
});

test('a cluster without data says why it can have no customers', async () => {
  const { engine } = await paused('pair');

  expect((await answerCustomers(engine, true))?.en).toContain('a file system or a database');
  expect(engine.persistence.checkpoints.count).toBe(0);
});

test('a lab shows its own orders, except as a challenge, and takes no customers', async () => {
  const { engine } = await paused('drbd', { lab: 'drbd-split-brain' });
  const { copies } = await ordersIn(engine);
  expect(copies.map(({ machine, written }) => `${machine}: ${written.length}`)).toEqual(['node1: 3', 'node2: 1']);

  expect((await answerCustomers(engine, true))?.en).toContain('only in the Sandbox');
  expect(engine.world.orders).toBeUndefined();

  await showText(engine, 'drbd-split-brain', 'challenge');
  expect(publicViewOf(engine).orders).toBeNull();

  await engine.act(() => engine.timeline.log.write({ kind: 'customers', running: true }));
  const { run } = await shareRun(engine);
  expect(await openRun(engine, run, engine.options.factory)).toMatchObject({ error: 'a lab has no customers' });
});

test('a lab’s order that is deleted is lost by that command, until undo', async () => {
  const { engine, type } = await paused('drbd', { lab: 'drbd-split-brain' });
  const lost = async () => (await ordersIn(engine)).orders.filter(({ state }) => state === 'lost');
  expect(await lost()).toEqual([]);

  const line = 'rm -f /var/www/html/orders/1003; sync';
  engine.setSpeed(1);
  await type('node1', line);
  expect(await lost()).toMatchObject([{ number: 1003, loss: { cause: { facts: { line } } } }]);

  await engine.undo();
  expect(await lost()).toEqual([]);
});

test('a loss keeps its cause if no view was made while the first command ran', async () => {
  const { engine } = await paused('drbd', { lab: 'drbd-split-brain' });
  await engine.loop.stop();
  await ordersIn(engine);

  const line = 'rm -f /var/www/html/orders/1003; sync';
  await engine.openTerminal(1, 'node1', 200, 50);
  await engine.simulation.runtime.run(engine.world.now + 1000);
  engine.notice({ kind: 'terminal.input', terminal: 1, data: `${line}\r` });
  await engine.simulation.runtime.run(engine.world.now + 2000);

  const { orders } = await ordersIn(engine);
  expect(orders.find(({ number }) => number === 1003)).toMatchObject({ loss: { cause: { facts: { line } } } });
});

test.each(['practice-drbd', 'practice-san', 'replicated-db'])(
  'orders on %s void no trial of its health',
  async (stage) => {
    const simulation = Simulation.ofFork(await startWorld(`after-${stage}`, 1));
    const { runtime } = simulation;
    void setCustomers(runtime, true);
    await runtime.run(runtime.world.now + 1_000);
    const tried = runtime.world;

    await runtime.run(tried.now + 10_000);
    expect(runtime.world.orders?.orders.length).toBeGreaterThan(3);
    expect(appliesTo(tried, runtime.world)).toBe(true);

    await simulation.command('node1', 'rm -f /var/www/html/index.html /var/lib/pgsql/data/pg_hba.conf');
    expect(appliesTo(tried, runtime.world)).toBe(false);
  },
);

test.each([
  ['MariaDB', 'after-blog'],
  ['DRBD', 'after-practice-drbd'],
])('orders on %s void no trial while a node is in standby', async (_, world) => {
  const shop = await openShop(await startWorld(world, 1), 'node2# pcs node standby\nwait# 70');
  const tried = shop.world;

  await shop.runtime.run(tried.now + 7_000);
  expect(shop.world.orders?.nextNumber).not.toBe(tried.orders?.nextNumber);
  expect(appliesTo(tried, shop.world)).toBe(true);
});

test('a lab that asks for a count shows its orders once that is answered', async () => {
  const { engine } = await paused('drbd', { lab: 'pg-two-primaries' });
  await expect.poll(() => engine.orders.viewOf(publicViewOf(engine)).orders, PATIENT).not.toBeNull();
  expect(publicViewOf(engine).orders).toBeNull();

  await answer(engine, 'diverged', '3');
  expect((await ordersIn(engine)).orders.map(({ item }) => item)).toContain('toothbrush');
});

test('an engine without workers opens a lab’s disasters one at a time', async () => {
  const { engine } = await paused('drbd', { lab: 'keep-shop-open' });
  await engine.labLoaded();
  const { faults, tiles = [], settled } = await engine.exam();

  expect(faults.map(({ id }) => id)).toEqual(['web-crash']);
  expect(tiles.slice(0, 2).map(({ state }) => state)).toEqual(['failed', 'locked']);
  // The page waits for it after a reload too.
  expect(engine.persistence.exam?.settled?.now).toBe(settled!.now);
});

test('a test that a challenge refuses leaves the tiles of the last one', async () => {
  const { engine } = await paused('drbd', { lab: 'keep-shop-open' });
  await showText(engine, 'keep-shop-open', 'challenge');
  const { tiles } = await engine.exam();

  await engine.fault({ kind: 'power', machine: 'node1', action: 'off' });
  expect((await engine.exam()).tiles).toBeUndefined();
  expect(tiles).toBeDefined();
  expect(engine.persistence.exam?.tiles).toEqual(tiles);
});

test('the customers of a lab’s shop are drawn, and write nothing to the student’s machines', async () => {
  const { engine } = await paused('drbd', { lab: 'keep-shop-open' });
  await wait(engine, 30);
  const { shop, copies } = await ordersIn(engine);

  expect(shop?.servers).toEqual(['node1']);
  expect(copies.map(({ written }) => written)).toEqual([['1001-tea', '1002-rice', '1003-soap']]);
  expect(engine.world.shop).toBeUndefined();
});
