import { existsSync, mkdtempSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openClassFile } from './database';
import { lockFile } from './file-lock';

const HEARTBEAT_MS = 5;

function newPath(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-lock-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return join(folder, 'class.db');
}

function claimElsewhere(path: string, pid: number): void {
  writeFileSync(`${path}.pid`, String(pid));
  writeFileSync(`${path}.owner`, 'other-container boot pid:[1]\ntoken\n');
}

test('a server in another container keeps its file, even if it has our process number', async () => {
  const path = newPath();
  claimElsewhere(path, process.pid);

  const locking = lockFile(path, HEARTBEAT_MS);
  utimesSync(`${path}.owner`, 1, 1);
  await expect(locking).rejects.toThrow('in use in another container or computer (other-container)');
});

test('a killed container’s file is taken, even if its number is in use here, and then has a heartbeat', async () => {
  const path = newPath();
  claimElsewhere(path, process.ppid);
  const lock = await lockFile(path, HEARTBEAT_MS);

  utimesSync(`${path}.owner`, 1, 1);
  await expect.poll(() => statSync(`${path}.owner`).mtimeMs).not.toBe(1_000);
  lock.release();
  expect(existsSync(`${path}.owner`)).toBe(false);
});

test('a server whose file was taken while it slept writes nothing, and leaves the new lock alone', async () => {
  const path = newPath();
  const file = await openClassFile(path);
  claimElsewhere(path, 1);

  expect(() => file.write([['DELETE FROM class']])).toThrow('lost its lock');
  file.close();
  expect(existsSync(`${path}.owner`)).toBe(true);
});
