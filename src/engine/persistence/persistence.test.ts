import { beforeEach, describe, expect, test } from 'vitest';
import type { World } from '../../world/world';
import type { ExamResult } from '../ports';
import type { Branch, Moment } from '../replay/input-log';
import { fakeFactory } from '../testing';
import type { Checkpoint } from '../timeline/checkpoints';
import type { LabView } from '../view';
import { Persistence } from './persistence';
import { SavePoint } from './save-point';
import { readStoredWork, recoverWork } from './saved-work';
import { named, settled, TestClock, TestStore } from './teststore';
import { PAST_CHARACTERS_MAX } from './world-size';

const PASSED: ExamResult = { passed: true, faults: [], work: '' };
const FAILED: ExamResult = { passed: false, faults: [], work: '' };

const inLab = (id: string | null, hostname: string): World => ({
  ...named(hostname),
  lab: id === null ? undefined : ({ id } as World['lab']),
});
const step = (label: string): Checkpoint => ({ label, world: named(label) });
const branch: Branch = { origin: { start: { lab: 'a', world: 'fake', seed: 1 } }, entries: [] };
const moment: Moment = { branch, entries: 0, time: 0 };
const hostnameOf = (state?: { world: World } | null) => state?.world.machines.node1?.hostname;

/** One tab's persistence, with the least of an engine around it. */
class Tab {
  readonly clock = new TestClock();
  readonly restored: (readonly Checkpoint[])[] = [];
  world = inLab('a', 'ours');
  readonly persistence = new Persistence({
    store,
    wallClock: this.clock,
    present: () => ({ world: this.world, branch, editors: [] }),
    savePoint: new SavePoint({
      capture: () => ({ world: this.world, closedWorld: this.world, moment, editors: [] }),
      isInTurn: () => false,
      betweenTurns: async (action) => action(),
    }),
    close: (world) => world,
    onUndoRestored: (undo) => this.restored.push(undo),
    changed: () => {},
  });

  get lab(): string | null {
    return this.world.lab?.id ?? null;
  }

  get undo(): string[] {
    return this.persistence.checkpoints.all.map(({ label }) => label);
  }

  async start(): Promise<void> {
    this.persistence.autosave.start();
    await this.persistence.restore(this.lab);
  }

  type(command: string): void {
    this.persistence.checkpoints.push(command, this.world);
    this.world = named(command, this.world);
    this.persistence.noteAction();
  }

  open(lab: string, learner?: number): void {
    this.persistence.switchLab(this.lab, { undo: [step(`in ${lab}`)], exam: null, learner });
    this.world = inLab(lab, `ours in ${lab}`);
  }

  async at(time: number): Promise<void> {
    this.clock.time = time;
    this.persistence.watch();
    await settled();
  }
}

let store: TestStore;
let tab: Tab;
beforeEach(() => {
  store = new TestStore();
  tab = new Tab();
});

const storedUndo = () => store.values.beside?.undo.map(({ label }) => label);

describe('the world', () => {
  test('is stored with its input log, and in one write with the lab that was left', async () => {
    await tab.start();
    tab.type('one');
    tab.persistence.setExam(PASSED);
    tab.persistence.learner = 7;
    tab.open('b', 8);
    expect([tab.undo, tab.persistence.exam, tab.persistence.learner]).toEqual([['in b'], null, 8]);
    await tab.at(0);
    await tab.persistence.flush('b');
    const { current = '', way, 'lab/a': left } = store.writes.find((values) => 'current' in values) ?? {};
    expect([JSON.parse(current).lab.id, way]).toMatchObject(['b', { moment, length: current.length }]);
    expect([hostnameOf(left), left]).toMatchObject([
      'one',
      { undo: [{ label: 'one' }], exam: PASSED, learner: 7, moment },
    ]);
    expect(tab.persistence.progress.unwritten).toEqual({ marks: {} });
  });
});

describe('the journal', () => {
  const recovered = async () => recoverWork(await readStoredWork(store), fakeFactory);

  beforeEach(async () => {
    await tab.start();
    for (const command of ['one', 'two', 'three']) {
      tab.type(command);
      await tab.at(0);
    }
  });

  test('is ignored once a release without one has saved', async () => {
    const current = JSON.stringify(inLab('a', 'theirs'));
    await store.write({ current, way: { moment, length: current.length } });
    expect(hostnameOf(await recovered())).toBe('theirs');
  });

  test('counts up to a damaged record', async () => {
    await store.write({ 'journal/1': '{"check' });
    const saved = await recovered();
    expect([hostnameOf(saved), saved?.isCutShort]).toEqual(['two', true]);
  });

  test('is replaced by a checkpoint once it is long and the user pauses', async () => {
    for (let count = 0; count < 100; count++) {
      tab.type(String(count));
      await tab.at(0);
    }
    expect([hostnameOf(await recovered()), (await readStoredWork(store)).journal.length]).toEqual(['99', 102]);

    await tab.at(3000);
    expect([hostnameOf(await recovered()), (await readStoredWork(store)).journal]).toEqual(['99', []]);
  });
});

describe('undo steps and the exam result', () => {
  test('are appended to the journal, and come back from it', async () => {
    await tab.start();
    tab.type('one');
    await tab.persistence.flush('a');
    tab.type('two');
    await tab.at(0);
    tab.persistence.setExam(PASSED);
    await tab.at(0);
    expect(store.writes.slice(1).map(Object.keys)).toEqual([['journal/0'], ['journal/1']]);

    const saved = recoverWork(await readStoredWork(store), fakeFactory);
    const next = new Tab();
    next.persistence.continueJournal(2, saved?.updates);
    await next.start();
    expect([hostnameOf(saved), next.undo, next.persistence.exam]).toEqual(['two', ['one', 'two'], PASSED]);

    await next.persistence.flush('a');
    expect((await readStoredWork(store)).journal).toEqual([]);
  });

  test('of the last visit are read before they are overwritten', async () => {
    store.values.beside = { lab: 'a', undo: [step('old')], exam: null };
    tab.persistence.autosave.start();
    tab.type('one');
    await tab.at(0);
    expect(storedUndo()).toEqual(['old', 'one']);
  });

  test('of the last visit come back once', async () => {
    const undo = [step('oldest'), step('older'), step('old')];
    store.values.beside = { lab: 'a', undo, exam: PASSED, learner: 7 };
    await tab.start();
    await tab.persistence.restore('a');
    expect([tab.undo, tab.restored, tab.persistence.exam, tab.persistence.learner]).toEqual([
      ['oldest', 'older', 'old'],
      [undo],
      PASSED,
      7,
    ]);
  });

  test('are dropped, oldest first, when they hold too much old file content', async () => {
    for (const label of ['a', 'b', 'c']) {
      const root = { content: 'x'.repeat(PAST_CHARACTERS_MAX * 0.6) };
      tab.persistence.checkpoints.push(label, { machines: { node1: { root } } } as unknown as World);
    }
    await tab.at(0);
    expect(tab.undo).toEqual(['b', 'c']);
  });

  test('of the last visit do not replace newer ones', async () => {
    store.values.beside = { lab: 'a', undo: [step('old')], exam: PASSED, learner: 7 };
    tab.type('new');
    tab.persistence.setExam(FAILED);
    tab.persistence.learner = 8;
    await tab.start();
    expect([tab.undo, tab.persistence.exam, tab.persistence.learner]).toEqual([['old', 'new'], FAILED, 8]);
  });

  test.each([true, false])(
    'of another lab, or of a store that cannot be read, stay away (readable: %s)',
    async (isReadable) => {
      store.values.beside = { lab: 'b', undo: [step('old')], exam: PASSED };
      store.isReadable = isReadable;
      await tab.start();
      expect([tab.undo, tab.persistence.exam]).toEqual([[], null]);
    },
  );
});

describe("a lab's mark", () => {
  const goals = [
    { id: 'must', level: 'required' },
    { id: 'may', level: 'extended' },
  ];
  const untouched = { origin: { start: {} }, entries: [] } as unknown as Branch;
  const worked = { ...untouched, entries: [{ deed: { kind: 'fault' } }] } as unknown as Branch;

  function mark(met: string, log = worked) {
    const verdicts = goals.map(({ id }) => ({ goal: id, verdict: met.includes(id) ? 'met' : 'unmet' }));
    tab.persistence.mark({ id: 'a', goals, verdicts } as unknown as LabView, log);
    return tab.persistence.progress.marks.a;
  }

  test('counts the met goals, and is stored', async () => {
    await tab.start();
    expect(mark('may')).toEqual({
      met: 1,
      of: 2,
      done: false,
      examPassed: false,
      best: { points: 1, of: 2, passed: false },
    });
    expect(mark('none')?.met).toBe(0);
    expect(mark('must may')?.met).toBe(2);
    tab.persistence.setExam(PASSED);
    mark('must');
    await settled();
    expect(store.values.marks).toEqual({
      a: { met: 1, of: 2, done: true, examPassed: true, best: { points: 2, of: 2, passed: true } },
    });
  });

  test('of a staged lab has the latest tiles, and keeps what was survived when they are gone', async () => {
    const tile = (id: string, state: string) => ({ id, state, picture: 'kill', name: { en: id, ko: id } });
    const plannedTiles = [tile('crash', 'waiting'), tile('disk', 'locked'), tile('power', 'locked')];
    const tiles = [tile('crash', 'passed'), tile('disk', 'unneeded'), tile('power', 'failed')];
    const lab = { id: 'a', goals, verdicts: [{ goal: 'must', verdict: 'met' }], plannedTiles } as unknown as LabView;

    function markAfter(exam: object | null) {
      tab.persistence.setExam(exam && { ...PASSED, ...exam });
      tab.persistence.mark(lab, worked);
      return tab.persistence.progress.marks.a;
    }

    await tab.start();
    await tab.persistence.restore('a');

    const survived = ['crash'];
    expect(markAfter({ tiles })).toMatchObject({ met: 1, of: 2, tiles, survived, areTilesOutdated: undefined });
    expect(markAfter({ tiles, work: 'earlier' })).toMatchObject({ tiles, areTilesOutdated: true });
    expect(markAfter(null)).toMatchObject({ met: 0, of: 3, tiles: undefined, survived });
  });

  test('is not made before the goals have been graded', () => {
    tab.persistence.mark(null, worked);
    tab.persistence.mark({ id: 'a', goals, verdicts: [] } as unknown as LabView, worked);
    expect(tab.persistence.progress.marks).toEqual({});
  });

  test('says "challenge" only for work that was completed in that mode', () => {
    tab.persistence.progress.setAttempt('a', 'guided');
    expect(mark('must')?.challenge).toBeUndefined();
    tab.persistence.progress.setAttempt('a', 'challenge');
    expect([mark('may')?.challenge, mark('must', untouched)?.challenge, mark('must')?.challenge]).toEqual([
      undefined,
      undefined,
      true,
    ]);
  });
});
