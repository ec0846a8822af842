import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from '@playwright/test';
import { openClassFile } from '../src/classroom/server/database';
import { replaceFile } from '../src/classroom/server/replace-file';
import { upgradeClass } from '../src/classroom/server/schema';
import { COMMAND, clientOf } from './class-server';

const folder = mkdtempSync(join(tmpdir(), 'quorate-full-'));
const pathOf = (name: string) => join(folder, name);
test.afterAll(() => rmSync(folder, { recursive: true }));

/** The arguments of `prlimit` that let no file grow. Unlike a small file system, it needs no root. */
const withoutRoom = (...args: string[]) => ['--fsize=0:', process.execPath, COMMAND, ...args];

test.describe('on a full disk', () => {
  test.skip(process.platform !== 'linux', 'needs prlimit');

  test.beforeAll(() => {
    // A checkout bundles its command at the first use.
    execFileSync(process.execPath, [COMMAND, 'lab', 'list']);

    replaceFile(pathOf('stopped.db'), gunzipSync(readFileSync('test/released/1.0.0/class.db.gz')));
    const file = openClassFile(pathOf('stopped.db'));
    upgradeClass(file);
    for (const ending of ['', '-wal']) copyFileSync(pathOf(`stopped.db${ending}`), pathOf(`crashed.db${ending}`));
    file.close();
  });

  test('`run --save` fails, and leaves the earlier world', () => {
    const [earlier, path] = ['test/released/1.4.0/worlds/ailing.json.gz', pathOf('world.json.gz')];
    copyFileSync(earlier, path);

    const args = withoutRoom('run', '--world', path, '--save', path, '-');
    const { status, stderr } = spawnSync('prlimit', args, { input: 'node1# true\n', encoding: 'utf8' });

    expect(stderr).toContain(`can't write ${path}`);
    expect(status).not.toBe(0);
    expect(readFileSync(path).equals(readFileSync(earlier))).toBe(true);
  });

  test('`grade --class` reads the file of a server that crashed', () => {
    for (const ending of ['', '-wal']) copyFileSync(pathOf(`crashed.db${ending}`), pathOf(`graded.db${ending}`));

    const args = withoutRoom('grade', '--class', pathOf('graded.db'), '--jobs', '1');
    const { stdout, stderr } = spawnSync('prlimit', args, { encoding: 'utf8' });

    expect(stdout, stderr).toContain('Student 41 (20260041): Completed 1, Total points 3');
  });

  for (const name of ['stopped.db', 'crashed.db'])
    test(`the server reads ${name}, and writes once there is room`, async () => {
      const server = spawn('prlimit', withoutRoom('serve', '--class', pathOf(name), '--port', '0'));
      const exited = once(server, 'exit');
      try {
        const [printed] = await Promise.race([once(server.stdout, 'data'), exited]);
        const instructor = clientOf(String(printed).match(/http:\S+secret=\S+/)?.[0] ?? '');

        expect((await instructor.view()).students.length).toBeGreaterThan(0);
        await expect(instructor.saveEntry('note', 'early')).rejects.toThrow('storage');

        execFileSync('prlimit', ['--pid', String(server.pid), '--fsize=unlimited']);
        await instructor.saveEntry('note', 'late');
      } finally {
        server.kill();
        await exited;
      }

      const file = openClassFile(pathOf(name));
      expect(file.all("SELECT value FROM entries WHERE key = 'note'")).toEqual([{ value: 'late' }]);
      file.close();
    });
});
