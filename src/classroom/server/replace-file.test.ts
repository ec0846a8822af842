import { execFileSync, spawnSync } from 'node:child_process';
import {
  chmodSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { replaceFile } from './replace-file';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-replace-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const pathOf = (name: string) => join(folder, name);
const textOf = (name: string) => readFileSync(pathOf(name), 'utf8');

/** Runs a shell's command line, in which `replace ARGUMENTS` calls the function in a process of its own. */
function inShell(line: string) {
  const module = new URL('./replace-file.ts', import.meta.url).href;
  const script = `import('${module}').then(({ replaceFile }) => replaceFile(process.argv[1], process.argv[2]))`;
  const env = { NODE: process.execPath, SCRIPT: script, PATH: process.env.PATH };
  return spawnSync('sh', ['-c', `replace() { "$NODE" -e "$SCRIPT" "$@"; }; ${line}`], {
    cwd: folder,
    env,
    encoding: 'utf8',
  });
}

describe.skipIf(process.platform === 'win32')('replacing a file', () => {
  test('leaves the old one, and nothing else, if the disk takes only a part', () => {
    writeFileSync(pathOf('world'), 'old');

    expect(inShell(`ulimit -f 4; replace world ${'x'.repeat(20_000)}`).stderr).toContain('EFBIG');
    expect(textOf('world')).toBe('old');
    expect(readdirSync(folder)).toEqual(['world']);
  });

  test('keeps its mode, and gives a new file the mode that is asked for', () => {
    replaceFile(pathOf('world'), 'old', 0o600);
    expect(statSync(pathOf('world')).mode & 0o777).toBe(0o600);

    chmodSync(pathOf('world'), 0o664);
    replaceFile(pathOf('world'), 'new');
    expect([statSync(pathOf('world')).mode & 0o777, textOf('world')]).toEqual([0o664, 'new']);
  });

  test('writes through symbolic links, whether or not their file exists', () => {
    mkdirSync(pathOf('kept/links'), { recursive: true });
    symlinkSync('kept/links', pathOf('links'));
    symlinkSync('../world', pathOf('links/latest'));

    for (const text of ['first', 'second']) {
      replaceFile(pathOf('links/latest'), text);
      expect([lstatSync(pathOf('links/latest')).isSymbolicLink(), textOf('kept/world')]).toEqual([true, text]);
    }
  });

  test('refuses links in a circle, and a folder', () => {
    symlinkSync('loop', pathOf('loop'));

    expect(() => replaceFile(pathOf('loop'), 'new')).toThrow('ELOOP');
    expect(() => replaceFile(folder, 'new')).toThrow('EISDIR');
  });

  test('writes into /dev/stdout, be it a pipe or a file, and into a named pipe', () => {
    execFileSync('mkfifo', [pathOf('pipe')]);
    const lines = [
      'replace /dev/stdout a | cat',
      'printf b > log; { replace /dev/stdout c; printf d; } >> log; cat log',
      'replace pipe e & cat pipe',
    ];

    expect(inShell(lines.join('; '))).toMatchObject({ stdout: 'abcde', stderr: '' });
    expect(statSync(pathOf('pipe')).isFIFO()).toBe(true);
  });
});
