import { afterEach, beforeEach, expect, test } from 'vitest';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { memoryStore } from '../persistence/stores';
import type { EngineNotice } from '../protocol';
import { simulations } from '../simulations';
import { answerVisit } from '../terminals/page-loads';
import { fakeLabs } from '../testing';
import { openRun, shareRun } from './shared-run';

const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

let engine: Engine;

async function start(seed: number): Promise<Engine> {
  const engine = new Engine({
    factory: simulations,
    labs: { ...fakeLabs, labs: [] },
    store: memoryStore(),
    wallClock: realWallClock(),
    world: 'ready',
    seed: () => seed,
    emit: (notice: EngineNotice) => {
      if (notice.kind === 'failure') throw new Error(notice.detail);
      if (notice.kind !== 'terminal.output') return;
      setTimeout(() => engine.notice({ kind: 'terminal.ack', terminal: 1, characters: notice.data.length }), 1);
    },
  });
  await engine.start(null, false);
  return engine;
}

beforeEach(async () => {
  engine = await start(7);
  await engine.openTerminal(1, 'node1', 80, 24);
}, 60_000);

afterEach(() => engine.close());

/** Types as people do, and waits for the next prompt. */
async function type(line: string): Promise<void> {
  await expect.poll(() => engine.terminals.states[0], { timeout: 60_000 }).toBe('prompt');
  for (const data of `${line}\r`) {
    engine.notice({ kind: 'terminal.input', terminal: 1, data });
    if (Math.random() < 0.3) await pause(Math.random() * 20);
  }
  await pause(20);
  await expect.poll(() => engine.terminals.states[0], { timeout: 60_000 }).toBe('prompt');
}

/** Another computer gets the same world from what is shared, to the byte. */
async function expectReplay(): Promise<void> {
  const { run, print } = await engine.act(() => shareRun(engine));
  expect(run.length).toBeLessThan(20_000);
  const other = await start(8);
  expect(await openRun(other, run, simulations)).toEqual({ error: null, print });
  await other.close();
}

test('the present world follows from what was typed and done, to the byte', async () => {
  await type('pcs host auth -u hacluster -p centos node1.example.com node2.example.com');
  await type('pcs cluster setup lab node1.example.com node2.example.com --start --wait=60');
  await type('pcs property set stonith-enabled=false; pcs resource create vip IPaddr2 ip=192.168.90.50');
  await type('for i in $(seq 2000); do echo $i $RANDOM; done | tee /root/numbers');
  const before = engine.world.now;
  await engine.fault({ kind: 'power', machine: 'node2', action: 'off' });
  await type('sleep 20; crm_mon -1 > /root/state');
  await expectReplay();

  // Back to the moment before the fault, and on another way from there.
  await engine.look('present', before - 1);
  await engine.fork();
  expect(engine.world.machines.node2?.power).toBe('running');
  expect(engine.timeline.histories(engine.world).other?.history.some(({ kind }) => kind === 'power.off')).toBe(true);
  await engine.openTerminal(1, 'node1', 80, 24);
  await type('date > /root/later');
  await expectReplay();
}, 120_000);

test('what the browser does is replayed and undone, also where it is cut short', async () => {
  const visit = (url: string, more = {}) => answerVisit(engine, { machine: 'node4', url, ...more });
  const showing = (text: string) => ({ server: 'node1', body: expect.stringContaining(text) });
  const troubles = { 'ftp://node1': 'address', nobody: 'name', node1: 'prohibited', 'node1:2224': 'empty' };
  for (const [url, trouble] of Object.entries(troubles)) expect(await visit(url)).toMatchObject({ trouble });
  const stopped = visit('192.168.90.77');
  await visit('https://node1:2224', { trust: true });
  expect(await stopped).toBeNull();
  const form = 'username=hacluster&password=centos';
  expect(await visit('https://node1:2224/ui/login', { form })).toMatchObject(showing('No cluster'));
  await expectReplay();

  engine.setSpeed(0);
  const undone = visit('192.168.90.77');
  await engine.undo();
  expect(await undone).toBeNull();
  engine.setSpeed(1);
  expect(await visit('https://node1:2224')).toMatchObject(showing('Log in'));
  const unplugged = visit('192.168.90.77');
  await engine.fault({ kind: 'power', machine: 'node4', action: 'off' });
  expect(await unplugged).toMatchObject({ trouble: 'off' });
  await expectReplay();
}, 60_000);
