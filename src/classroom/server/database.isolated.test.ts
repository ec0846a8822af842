import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { SQLITE, type Statement, StorageError } from './class-file';
import { openClassFile } from './database';
import { beginLog } from './write-ahead-log';

vi.mock(import('./write-ahead-log'), { spy: true });

function failOnce(errcode: number): void {
  vi.mocked(beginLog).mockImplementationOnce(() => {
    throw Object.assign(new Error('refused'), { errcode });
  });
}

test('a class that was opened on a full disk outlasts a lock that meets its next try to write', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-class-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const change: Statement[] = [['PRAGMA application_id = 7']];

  failOnce(SQLITE.full);
  const file = openClassFile(join(folder, 'class.db'));

  failOnce(SQLITE.busy);
  expect(() => file.write(change)).toThrow(StorageError);
  expect(file.all('PRAGMA application_id')).not.toEqual([{ application_id: 7 }]);

  file.write(change);
  expect(file.all('PRAGMA application_id')).toEqual([{ application_id: 7 }]);
  file.close();
});
