import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { addedResultsIn } from '../../../classroom/gradebook/added-results';
import { backupText } from '../../../classroom/gradebook/backup';
import { COURSE, HANDOUT } from '../../../classroom/gradebook/entries';
import { basisFor } from '../../../classroom/grades/basis';
import { recordEntry } from '../../../classroom/grades/grade-records';
import { classClient } from '../../../classroom/live/client';
import { POLL_MS } from '../../../classroom/live/protocol';
import { openClassFile } from '../../../classroom/server/database';
import { classRoutes } from '../../../classroom/server/routes';
import { ClassStore } from '../../../classroom/server/store';
import type { VerifiedResult } from '../../../engine/class/check';

const LAB = vi.hoisted(() => ({ id: 'web', revision: 'first', files: {}, isCourse: true }));

vi.mock('../gradebook/database', () => ({ writeRecords: async () => {} }));
vi.mock('virtual:labs', () => ({ labs: [], parts: [], steppedLabs: [] }));
vi.mock('../gradebook/grading', () => ({ gradeInBackground: () => {} }));
vi.mock('../../shared/storage/eviction', () => ({ requestPersistence: async () => {} }));
vi.mock('../state', () => ({ showStoredRows: () => {}, showFailure: (error: Error) => expect.fail(error.stack) }));
vi.mock('../checkers', () => ({
  askOnce: async () => ({ lab: LAB }),
  Checker: class {
    ask = async () => ({ label: { lab: 'web', digest: 'digest' } });
  },
}));

/** Each has its own modules, and so its own gradebook. */
async function browserOf(secret: string) {
  vi.resetModules();
  vi.stubGlobal('sessionStorage', { getItem: () => secret });
  const { connect, useConnection } = await import('./connection');
  connect();
  return {
    ...(await import('../gradebook/filing')),
    ...(await import('./added-results')),
    ...(await import('../gradebook/entry-store')),
    ...(await import('../gradebook/files')),
    ...(await import('../gradebook/tables')),
    useConnection,
  };
}

/** A class server, behind a proxy that refuses the entry `tooLarge`. */
async function serveClass(tooLarge?: string) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-class-'));
  const file = openClassFile(join(folder, 'class.db'));
  onTestFinished(() => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
    file.close();
    rmSync(folder, { recursive: true });
  });
  const store = new ClassStore(file);
  const app = classRoutes(store, () => []);
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  vi.stubGlobal('fetch', async (request: Request) =>
    new URL(request.url).searchParams.get('key') === tooLarge ? new Response('', { status: 413 }) : app.fetch(request),
  );
  vi.stubGlobal('location', new URL('http://127.0.0.1:4173/class.html'));
  vi.stubGlobal(
    'BroadcastChannel',
    class {
      postMessage() {}
    },
  );
  const rounds = () => vi.advanceTimersByTimeAsync(10 * POLL_MS);
  const inFile = () => addedResultsIn(new Map(store.entriesAfter(0).map(({ key, value }) => [key, value])));
  return { store, rounds, inFile };
}

test('a result that is added by hand reaches the class file and other browsers, and so does its removal', async () => {
  const { store, rounds, inFile } = await serveClass();
  const result = { source: 'class/김민준.json', text: '{"quorate":"result"}' };

  const laptop = await browserOf(store.secret);
  await laptop.fileResults([result]);
  await rounds();
  expect(inFile()).toEqual([result]);

  const desktop = await browserOf(store.secret);
  await rounds();
  expect(desktop.allRows()).toMatchObject([{ table: 'web', submission: result }]);

  desktop.withdrawResults([result]);
  await desktop.removeRows(desktop.allRows());
  await rounds();
  expect([inFile(), laptop.allRows(), desktop.allRows()]).toEqual([[], [], []]);

  await laptop.fileResults([result]);
  await rounds();
  expect(inFile()).toEqual([result]);
});

test('a course that is too large holds up its handout, but no added result', async () => {
  const { store, rounds, inFile } = await serveClass(COURSE);
  const result = { source: 'kim.json', text: '{"quorate":"result"}' };
  const laptop = await browserOf(store.secret);
  laptop.storeEntries([
    [COURSE, '{}'],
    [HANDOUT, '{}'],
  ]);
  await laptop.fileResults([result]);
  await rounds();
  expect(inFile()).toEqual([result]);
  expect(laptop.storedEntry(HANDOUT)?.isOnServer).toBe(false);
  expect(laptop.useConnection.getState().syncProblem).toBe('proxy-limit');
});

test("a backup brings another class's results into the class file, and doesn't repeat its own", async () => {
  const { store, rounds, inFile } = await serveClass();
  const lost = { source: 'class/auto-9', text: '{"quorate":"result","name":"Lee"}' };
  const { id, name, code } = await classClient(location.href, store.invitation).join('Kim');
  const own = { source: 'class/1', text: JSON.stringify({ quorate: 'result', name, sender: id, lab: 'web' }) };
  await classClient(location.href, code).handIn(own.text);

  const laptop = await browserOf(store.secret);
  await laptop.restoreBackup(new File([backupText({ entries: [], labs: [], results: [own, lost] })], 'backup.json'));
  await rounds();
  expect(inFile()).toEqual([{ ...lost, source: 'backup/class/auto-9' }]);
  expect(laptop.allRows()).toHaveLength(2);
});

test('a restored grade counts at once, and reaches the class file before its result', async () => {
  const { store, rounds } = await serveClass();
  const score = { points: 20, of: 40, passed: false };
  const verified = { score, verdicts: [], steps: [] } as unknown as VerifiedResult;
  const backup = backupText({
    entries: [recordEntry('digest', { verified }, basisFor(new Map(), LAB, false))],
    labs: [{ lab: LAB.id, seconds: 60, regrade: false }],
    results: [{ source: 'class/1', text: '{"quorate":"result"}' }],
  });

  const { restoreBackup, allRows, currentSubmission, storedLabs } = await browserOf(store.secret);
  await restoreBackup(new File([backup], 'backup.json'));
  expect(allRows().map((row) => currentSubmission(row, storedLabs()).verified?.score)).toEqual([score]);

  await rounds();
  const kinds = store.entriesAfter(0).map(({ key }) => key.split('/')[0]);
  expect(kinds.slice(-2)).toEqual(['graded', 'added']);
});
