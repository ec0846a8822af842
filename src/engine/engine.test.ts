import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { realWallClock } from './clock/wall-clock';
import { Engine } from './engine';
import { EngineHost } from './host';
import { memoryStore } from './persistence/stores';
import { sharedLock, TestStore } from './persistence/teststore';
import { unpackWorld } from './persistence/world-file';
import type { StoredData, WorldStore } from './persistence/world-store';
import type { WriteLock } from './persistence/write-lock';
import type { EngineNotice, FromEngine } from './protocol';
import { HIGH_WATER } from './terminals/output';
import { fakeFactory, fakeLabs, fakeWorld } from './testing';
import { applyDiff, EMPTY_VIEW, type PublicView } from './view';

const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** An engine, plus the state that a page would build from its notices. */
class Page {
  readonly engine: Engine;
  readonly host: EngineHost;
  readonly answers: FromEngine[] = [];
  view: PublicView = EMPTY_VIEW;
  shown = '';
  unpainted = 0;
  paints = true;
  closed: string[] = [];
  failures: string[] = [];

  constructor(
    readonly store: WorldStore = memoryStore(),
    writeLock?: WriteLock,
    labs = fakeLabs,
  ) {
    const options = {
      factory: fakeFactory,
      labs,
      store,
      wallClock: realWallClock(),
      world: 'fake',
      seed: () => 1,
      emit: (notice: EngineNotice) => this.#see(notice),
      ...(writeLock && { writeLock }),
    };
    this.engine = new Engine(options);
    this.host = new EngineHost(this.engine, options, (message) => this.answers.push(message));
  }

  #see(notice: EngineNotice): void {
    if (notice.kind === 'view') this.view = applyDiff(this.view, notice.diff);
    if (notice.kind === 'terminal.closed') this.closed.push(notice.why);
    if (notice.kind === 'failure') this.failures.push(notice.detail);
    if (notice.kind !== 'terminal.output') return;
    this.shown = (this.shown + notice.data).slice(-100_000);
    this.unpainted += notice.data.length;
    if (!this.paints) return;
    const characters = this.unpainted;
    this.unpainted = 0;
    setTimeout(() => this.engine.notice({ kind: 'terminal.ack', terminal: 1, characters }), 0);
  }

  async begin(lab: string | null): Promise<void> {
    await this.engine.start(lab, false);
    await this.engine.openTerminal(1, 'node1', 80, 24);
    await pause(20);
  }

  async type(data: string): Promise<void> {
    await this.host.receive({ notice: { kind: 'terminal.input', terminal: 1, data } });
    await pause(30);
  }
}

let page: Page;

beforeEach(async () => {
  page = new Page();
  await page.begin(null);
});

afterEach(() => page.engine.close());

test('the lab is loaded after the first prompt', async () => {
  const fresh = new Page();
  await fresh.engine.start(null, false);
  fresh.engine.openTerminal(1, 'node1', 80, 24);
  expect(fresh.engine.labSession.lab).toBeNull();
  await expect.poll(() => fresh.engine.labSession.lab?.id).toBe(fakeLabs.labs[0]?.id);
  expect(fresh.shown).not.toBe('');
  await fresh.engine.close();
});

test('a request that arrives while the world is loading is answered once it has loaded', async () => {
  const { host, engine, answers } = new Page();
  await Promise.all([
    host.receive({ id: 1, request: 'start', params: { language: 'en', lab: null, fresh: false } }),
    host.receive({ id: 2, request: 'branches', params: null }),
  ]);
  await engine.close();
  expect(answers).toMatchObject([{ answerTo: 1 }, { answerTo: 2, answer: { other: null } }]);
});

test('the first view has the marks of earlier visits', async () => {
  const marks = { again: { met: 1, of: 1, done: true, examPassed: true } };
  const returning = new Page();
  await returning.store.write({ marks });
  await returning.engine.start(null, false);
  const { view } = returning;
  await returning.engine.close();
  expect(view.marks).toEqual(marks);
});

describe('the clock', () => {
  test('stays paused through a reset, and runs again in another lab', async () => {
    page.engine.setSpeed(0);
    await page.engine.reset();
    expect(page.engine.loop.speed).toBe(0);
    await page.engine.openLab('again');
    expect(page.engine.loop.speed).toBe(1);
  });

  test('follows the wall clock at a prompt', async () => {
    const before = page.engine.world.now;
    await pause(800);
    const elapsed = page.engine.world.now - before;
    // An idle engine reads the wall clock four times a second.
    expect(elapsed).toBeGreaterThan(400);
    expect(elapsed).toBeLessThan(2_000);
  });

  test('fast-forwards while a command waits for simulated time', async () => {
    await page.type('sleep 600000\r');
    await pause(50);
    expect(page.engine.world.now).toBeGreaterThan(600_000);
    expect(page.shown.match(/\$ /g)).toHaveLength(2);
  });

  test('keeps its speed for a real-time program', async () => {
    await page.type('ping\r');
    await pause(300);
    expect(page.engine.world.now).toBeLessThan(2_000);
    await page.type('\x03');
  });

  test('keeps its speed for a waiting command, until a real-time program in another terminal ends', async () => {
    await page.type('ping\r');
    await page.engine.openTerminal(2, 'node2', 80, 24);
    await expect.poll(() => page.shown.match(/\$ /g), { timeout: 30_000 }).toHaveLength(2);
    page.engine.notice({ kind: 'terminal.input', terminal: 2, data: 'sleep 600000\r' });
    await expect.poll(() => page.shown, { timeout: 30_000 }).toContain('sleep 600000');
    await pause(100);
    expect(page.engine.terminals.states).toEqual(['realtime', 'work']);
    expect(page.engine.loop.view.fastForwarding).toBe(false);

    await page.type('\x03');
    await expect.poll(() => page.engine.world.now, { timeout: 30_000 }).toBeGreaterThan(600_000);
  });

  test('stands still when paused, while commands still run', async () => {
    page.engine.setSpeed(0);
    const before = page.engine.world.now;
    await page.type('name x\r');
    expect(page.engine.world.now).toBe(before);
    expect(page.engine.world.machines.node1?.hostname).toBe('x');
  });
});

describe('a program that never stops', () => {
  test('leaves the engine responsive, and Ctrl-C ends it', async () => {
    await page.type('loop\r');
    // An engine that the loop blocked would never answer.
    await page.host.receive({ id: 1, request: 'lab.text', params: { language: 'en' } });
    await page.type('\x03');
    await page.type('name after\r');
    expect(page.engine.world.machines.node1?.hostname).toBe('after');
  });

  test('blocks when the page stops painting, so the buffer stays bounded', async () => {
    page.paints = false;
    await page.type('yes\r');
    await pause(200);
    expect(page.unpainted).toBeLessThanOrEqual(HIGH_WATER + 40_000);
    await page.type('\x03');
    page.engine.notice({ kind: 'terminal.ack', terminal: 1, characters: page.unpainted });
    await pause(50);
    await page.type('name free\r');
    expect(page.engine.world.machines.node1?.hostname).toBe('free');
  });
});

describe('the view', () => {
  test('reaches the page as diffs that add up to the world', async () => {
    await page.type('name shown\r');
    await pause(120);
    expect(page.view.machines.node1?.hostname).toBe('shown');
    expect(page.view.machines.node1?.state).toBe('running');
    expect(page.view.networks.internal?.bridge).toBe('virbr1');
  });

  test("updates the goals' verdicts when the world changes", async () => {
    await page.engine.openLab('names');
    await pause(20);
    page.engine.openTerminal(1, 'node1', 80, 24);
    await pause(500);
    expect(page.view.lab?.verdicts[0]?.verdict).toBe('unmet');
    await page.type('name right\r');
    await pause(900);
    expect(page.view.lab?.verdicts[0]?.verdict).toBe('met');
  });
});

describe('undo and reset', () => {
  test('restore the world before a command, and close the terminals', async () => {
    await page.type('name one\r');
    await page.type('name two\r');
    await expect.poll(() => page.view.undo?.count).toBe(2);
    page.engine.undo();
    await pause(60);
    expect(page.engine.world.machines.node1?.hostname).toBe('one');
    expect(page.closed).toEqual(['replaced']);
  });

  test('skip commands that changed nothing', async () => {
    await page.type('name one\r');
    await page.type('sleep 5\r');
    page.engine.undo();
    expect(page.engine.world.machines.node1?.hostname).toBe('node1.example.com');
  });
});

describe('saving', () => {
  test('writes the world after a change, and the next start resumes from it', async () => {
    await page.type('name kept\r');
    await expect.poll(() => page.view.saving.state, { timeout: 10_000 }).toBe('saved');
    const second = new Page(page.store);
    expect(await second.engine.start(null, false)).toEqual({ outcome: 'resumed', reason: null });
    expect(second.engine.world.machines.node1?.hostname).toBe('kept');
    await second.engine.close();
  });

  test('shows a prompt, and "saved", only once the command has been written', async () => {
    const store = new TestStore();
    const slow = new Page(store);
    await slow.begin(null);
    await slow.engine.save();

    const release = store.hold();
    slow.shown = '';
    await slow.type('name second\r');
    await expect.poll(() => slow.view.saving.state).toBe('unsaved');
    expect([slow.engine.world.machines.node1?.hostname, slow.shown]).toEqual(['second', '']);

    await release();
    await expect.poll(() => slow.view.saving.state).toBe('saved');
    expect(slow.shown).not.toBe('');
    await slow.engine.close();
  });

  test('retries after a failed write', async () => {
    const store = memoryStore();
    let hasSpace = false;
    const full = {
      ...store,
      write: (values: Partial<StoredData>) => (hasSpace ? store.write(values) : Promise.reject(new Error('full'))),
    };
    const second = new Page(full);
    await second.engine.start(null, false);
    await expect.poll(() => second.view.saving.state, { timeout: 5_000 }).toBe('failed');
    hasSpace = true;
    await expect.poll(() => second.view.saving.state, { timeout: 5_000 }).toBe('saved');
    expect(await store.read('current')).toContain('fake');
    await second.engine.close();
  });

  test('keeps a saved world that cannot be read until the user decides', async () => {
    await page.engine.close();
    const store = memoryStore();
    await store.write({ current: '{"format": 2, "machines": ' });
    const second = new Page(store);
    const answer = await second.engine.start(null, false);
    expect(answer.outcome).toBe('broken');
    expect(answer.reason).toMatch(/JSON/);
    await second.engine.save();
    expect(await store.read('current')).toBe('{"format": 2, "machines": ');
    await expect.poll(() => second.view.saving).toMatchObject({ state: 'off', reason: 'broken-world' });
    await second.engine.discardBroken();
    await expect.poll(() => store.read('current'), { timeout: 5_000 }).toContain('fake');
    await second.engine.close();
  });

  test('exports a world that can be imported, and rejects an invalid file', async () => {
    await page.type('name carried\r');
    await page.host.receive({ id: 7, request: 'export', params: null });
    const answer = page.answers.find((message) => 'answer' in message && message.answerTo === 7);
    const bytes = new Uint8Array((answer as { answer: Uint8Array }).answer);
    expect(JSON.parse(await unpackWorld(bytes)).machines.node1.hostname).toBe('carried');
    await page.host.receive({ id: 8, request: 'import', params: { bytes: new Uint8Array([1, 2, 3]) } });
    expect(page.answers.at(-1)).toMatchObject({ answerTo: 8, answer: { error: expect.any(String) } });
    await page.engine.replace(fakeWorld(), 'x');
    await page.host.receive({ id: 9, request: 'import', params: { bytes } });
    expect(page.engine.world.machines.node1?.hostname).toBe('carried');
  });
});

describe('work', () => {
  const nameOf = ({ engine }: Page) => engine.world.machines.node1?.hostname;

  test('in a lab survives switching to another lab and back', async () => {
    await page.type('name one\r');
    await page.type('name two\r');
    await page.engine.openLab('again');
    expect(nameOf(page)).toBe('node1.example.com');
    await expect.poll(() => page.view.undo).toBeNull();
    await page.engine.openLab('names');
    expect(nameOf(page)).toBe('two');
    page.engine.undo();
    expect(nameOf(page)).toBe('one');
  });

  test('and its undo steps survive a reload, in every lab', async () => {
    await page.type('name one\r');
    await page.type('name two\r');
    await page.engine.openLab('again');
    page.engine.openTerminal(1, 'node1', 80, 24);
    await pause(50);
    await page.type('name three\r');
    await page.type('name four\r');
    page.engine.notice({ kind: 'visibility', visible: false });
    await pause(100);
    await page.engine.close();

    const second = new Page(page.store);
    await second.engine.start(null, false);
    expect(nameOf(second)).toBe('four');
    await expect.poll(() => second.view.undo?.count).toBe(2);
    second.engine.undo();
    expect(nameOf(second)).toBe('three');
    await second.engine.openLab('names');
    expect(nameOf(second)).toBe('two');
    await second.engine.close();
  });

  test("that couldn't be stored on a lab switch is written with the next world", async () => {
    const store = memoryStore();
    let hasSpace = false;
    const second = new Page({
      ...store,
      write: (values) => (hasSpace ? store.write(values) : Promise.reject(new Error('full'))),
    });
    await second.begin(null);
    await second.type('name left\r');
    await second.engine.openLab('again');
    await pause(50);
    hasSpace = true;
    await second.engine.persistence.flush('again');
    expect((await store.read('lab/names'))?.world.machines.node1?.hostname).toBe('left');
    await second.engine.close();
  });

  test('is marked as done when its goals are met', async () => {
    await page.type('name right\r');
    await expect
      .poll(() => page.view.marks.names, { timeout: 5_000 })
      .toEqual({ met: 1, of: 1, done: true, examPassed: false, best: { points: 1, of: 1, passed: true } });
  });

  test('goes to a second tab only when that asks, and when the first can save it', async () => {
    const store = new TestStore();
    const lock = sharedLock();
    const first = new Page(store, lock());
    await first.begin(null);
    await first.type('name early\r');

    const second = new Page(store, lock());
    const starting = second.begin(null);
    const takeOver = () => second.host.receive({ id: 1, request: 'tab.takeOver', params: null });
    store.error = new DOMException('no space', 'QuotaExceededError');
    await takeOver();
    await first.type('name late\r');
    await expect.poll(() => [nameOf(first), first.view.saving.reason]).toEqual(['late', 'disk-full']);
    expect(second.view).toBe(EMPTY_VIEW);

    store.error = null;
    await first.engine.save();
    await takeOver();
    await starting;
    await first.type('name ignored\r');
    expect([nameOf(first), first.view.saving.reason, nameOf(second)]).toEqual(['late', 'other-tab', 'late']);

    await expect.poll(() => second.view.undo?.count).toBe(2);
    await second.engine.close();
  });
});

test('a lab that arrives after its world was left is not shown', async () => {
  let arrive = () => {};
  const arrived = new Promise<void>((resolve) => {
    arrive = resolve;
  });
  const slow = new Page(memoryStore(), undefined, { ...fakeLabs, load: (id) => arrived.then(() => fakeLabs.load(id)) });
  await slow.engine.start('names', false);
  const loading = slow.engine.labLoaded();
  slow.engine.install(fakeWorld(), { world: fakeWorld() });
  arrive();
  await loading;
  expect(slow.engine.labSession.view).toBeNull();
  await slow.engine.close();
});
