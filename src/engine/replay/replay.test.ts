import { afterEach, beforeEach, expect, test } from 'vitest';
import { peekInode } from '../../machine/files';
import { momentOf, runOf, runSchema } from '../class/run';
import { typedSteps } from '../class/transcript';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { memoryStore } from '../persistence/stores';
import type { EngineNotice } from '../protocol';
import { simulations } from '../simulations';
import { answerVisit } from '../terminals/page-loads';
import { answerUpload, download } from '../terminals/transfers';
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

const send = (name: string, bytes: Uint8Array, replace = false) =>
  answerUpload(engine, 1, { name, content: bytes.toBase64(), replace });
const fetched = (path: string) => download(engine.world, engine.terminals.portOf(1)?.shell, path);
const inodeAt = (machine: string, path: string) => {
  const found = engine.world.machines[machine];
  return found && peekInode(found, path);
};
const EVERY_BYTE = Uint8Array.from({ length: 600 }, (_, at) => (at * 7) % 256);

test('an upload arrives intact, overwrites only when told to, and is undone and replayed', async () => {
  await type('cd /tmp');
  const name = "-a b'$(c) 한글.bin";
  expect(await send(name, EVERY_BYTE)).toEqual({ machine: 'node1', path: `/tmp/${name}`, problem: null });
  expect(await send(name, Uint8Array.of(1))).toMatchObject({ problem: 'EEXIST' });
  await type('cat ./-a* > copy');
  expect(fetched('copy').bytes).toEqual(EVERY_BYTE);
  expect(await send(name, Uint8Array.of(1), true)).toMatchObject({ problem: null });
  expect(fetched(name).bytes).toEqual(Uint8Array.of(1));
  await expectReplay();

  await engine.undo();
  await engine.openTerminal(1, 'node1', 80, 24);
  await type('true');
  expect(fetched(`/tmp/${name}`).bytes).toEqual(EVERY_BYTE);
  await expectReplay();

  // A result carries the log in another form.
  const run = runSchema.parse(JSON.parse(JSON.stringify(runOf(await engine.act(() => engine.timeline.log.moment)))));
  expect(typedSteps(run).map(({ text }) => text)).toContain(`# upload ${name}`);
  expect(JSON.stringify(momentOf(run))).toContain(EVERY_BYTE.toBase64());
}, 60_000);

test('files come and go as the innermost shell, and within the limits', async () => {
  await type('useradd alice; echo x > /root/private');
  for (const name of ['', '..', '../up', 'a\nb', 'x'.repeat(256)])
    expect(await send(name, EVERY_BYTE)).toMatchObject({ problem: 'bad-name' });
  expect(await send('big', new Uint8Array(2 ** 20 + 1))).toMatchObject({ problem: 'too-large' });
  expect(fetched('/usr/bin/ls')).toMatchObject({ problem: 'not-regular' });
  await type('su - alice');
  expect(await send('constructor', EVERY_BYTE)).toMatchObject({ path: '/home/alice/constructor', problem: null });
  expect(inodeAt('node1', '/home/alice/constructor')?.uid).toBe(inodeAt('node1', '/home/alice')?.uid);
  expect(fetched('~').names).toContain('constructor');
  expect(fetched('/root/private')).toMatchObject({ problem: 'EACCES' });
  await type('cd /etc');
  expect(await send('hosts', EVERY_BYTE, true)).toMatchObject({ problem: 'EACCES' });
  expect(await send('ssh', EVERY_BYTE, true)).toMatchObject({ problem: 'not-regular' });
  await type('exit');
  await type('ssh -o StrictHostKeyChecking=no 192.168.122.1');
  if (engine.terminals.portOf(1)?.shell?.machineName === 'node1') await type('centos');
  expect(await send('there', EVERY_BYTE)).toEqual({ machine: 'host', path: '/root/there', problem: null });
  await expectReplay();

  await engine.act(() =>
    engine.simulation.runtime.transact((world) => void Object.assign(world, { lab: { id: 'x', locked: ['host'] } })),
  );
  expect(await send('again', EVERY_BYTE)).toMatchObject({ problem: 'locked' });
  expect(fetched('there')).toMatchObject({ problem: 'locked' });
}, 60_000);
