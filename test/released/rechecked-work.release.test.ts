// The torn-disk of 1.2.0 began with a disk that didn't mount. Today's simulator builds another start from the same script.
import { expect, test } from 'vitest';
import { handIn } from '../../src/engine/class/hand-in';
import { RefusalError } from '../../src/engine/class/refusal';
import { checkWork } from '../../src/engine/recheck/check-work';
import type { RecheckOrder } from '../../src/engine/recheck/order';
import type { ReplayObserver } from '../../src/engine/replay/player';
import { stageOf } from '../../src/engine/replay/stage-of';
import { SLOW } from './grading';
import { textOf } from './stored';
import { Visit } from './visit';

const PATIENT = { timeout: 240_000, interval: 200 };

async function open(release: string, file: string, newLimit?: () => ReplayObserver) {
  const stored = JSON.parse(textOf(`test/released/${release}`, file));
  const worlds = stored.databases?.find(({ stores }: { stores: object }) => 'worlds' in stores).stores.worlds ?? stored;
  const stage = () => stageOf(visit.engine, visit.engine.options.factory);
  const orders: RecheckOrder[] = [];
  const visit: Visit = await Visit.open(worlds, (order) => {
    orders.push(order);
    return checkWork(order, stage(), newLimit);
  });

  const { engine } = visit;
  const finding = () => engine.persistence.progress.marks[engine.lab ?? '']?.recheck?.finding;
  return { visit, engine, stage, finding, orders };
}

test('a replay that runs out of time leaves the warning that the start has changed', SLOW, async () => {
  const expired = () => ({
    onWorld() {
      throw new RefusalError('time');
    },
  });
  const { finding } = await open('1.3.0', 'continued.storage.json.br', expired);

  await expect.poll(finding, PATIENT).toBe('other-start');
});

test.each([
  ['1.2.0', 'torn-disk.storage.json.br'],
  ['1.3.0', 'continued.storage.json.br'],
])(
  '%s %s: the student is told on opening, and again with the first goal that the replay misses',
  SLOW,
  async (release, file) => {
    const { visit, engine, stage, finding } = await open(release, file);
    // No goal is met yet, so the replay earns all that the work shows.
    await expect.poll(finding, PATIENT).toBe('other-start');
    expect(engine.recheck.notice).toBe('other-start');
    engine.recheck.markRead();

    await visit.type('node1', 'xfs_repair -L /dev/sdb');
    await visit.type('node1', 'mount /dev/sdb /mnt; mv /mnt/lost+found/131 /mnt/1002.txt; umount /mnt');
    await visit.expectVerdicts({ found: 'met' });
    await expect.poll(() => engine.recheck.notice, PATIENT).toBe('unverified');

    expect((await handIn(engine, stage(), 'Student', true)).refused?.reason).toBe('unverified');
    expect(visit.failures).toEqual([]);
  },
);

test('1.4.0: a tested shop is verified, and keeps its tiles', SLOW, async () => {
  const { engine, finding, orders } = await open('1.4.0', 'learner.storage.json.br');
  await expect.poll(finding, PATIENT).toBe('verified');

  // Its last command has outdated the test, which was therefore not checked.
  const { progress } = engine.persistence;
  await engine.undo();
  progress.amend('keep-shop-open', { recheck: undefined });
  await expect.poll(finding, PATIENT).toBe('verified');
  expect(orders.flatMap(({ test }) => test?.tiles?.[0] ?? [])).toMatchObject([{ id: 'web-crash', state: 'passed' }]);
  expect(progress.marks['keep-shop-open']?.survived).toEqual(['web-crash']);
});
