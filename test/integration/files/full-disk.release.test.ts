import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { COMMAND, clientOf } from '../../../e2e/class-server';
import { openClassFile } from '../../../src/classroom/server/database';
import { replaceFile } from '../../../src/classroom/server/replace-file';
import { upgradeClass } from '../../../src/classroom/server/schema';

const folder = mkdtempSync(join(tmpdir(), 'quorate-full-'));
const pathOf = (name: string) => join(folder, name);
afterAll(() => rmSync(folder, { recursive: true }));

/** The arguments of `prlimit` that let no file grow. Unlike a small file system, it needs no root. */
const withoutRoom = (...args: string[]) => ['--fsize=0:', process.execPath, COMMAND, ...args];

describe.runIf(process.platform === 'linux')('on a full disk', { timeout: 240_000 }, () => {
  beforeAll(() => {
    // A checkout bundles its command at the first use.
    execFileSync(process.execPath, [COMMAND, 'lab', 'list']);

    replaceFile(pathOf('stopped.db'), gunzipSync(readFileSync('test/released/1.0.0/class.db.gz')));
    const file = openClassFile(pathOf('stopped.db'));
    upgradeClass(file);
    for (const ending of ['', '-wal']) copyFileSync(pathOf(`stopped.db${ending}`), pathOf(`crashed.db${ending}`));
    file.close();
  }, 240_000);

  test('`run --save` fails, and leaves the earlier world', () => {
    const [earlier, path] = ['test/released/1.4.0/worlds/ailing.json.gz', pathOf('world.json.gz')];
    copyFileSync(earlier, path);

    const args = withoutRoom('run', '--world', path, '--save', path, '-');
    const { status, stderr } = spawnSync('prlimit', args, { input: 'node1# true\n', encoding: 'utf8' });

    expect(stderr).toContain(`can't write ${path}`);
    expect(status).not.toBe(0);
    expect(readFileSync(path).equals(readFileSync(earlier))).toBe(true);
  });

  test.each(['stopped.db', 'crashed.db'])('`serve` reads %s, and writes once there is room', async (name) => {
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
