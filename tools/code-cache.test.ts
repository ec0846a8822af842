import { spawnSync } from 'node:child_process';
import { chmodSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-code-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

/** Evaluates `code` with the exports of a file of bin/, in a process that has compiled nothing yet. */
function evaluate(file: string, code: string) {
  const script = `import * as bin from '${new URL(`../bin/${file}`, import.meta.url)}'; ${code}`;
  const env = { ...process.env, TMPDIR: folder };
  return spawnSync(process.execPath, ['--input-type=module', '--eval', script], { cwd: folder, env, encoding: 'utf8' });
}

describe('the kept bytecode of the command', () => {
  const cacheFile = () => join(folder, 'bytecode');
  const write = (word: string) => writeFileSync(join(folder, 'main.cjs'), `exports.main = () => '${word}';`);
  const run = (cache = cacheFile()) =>
    evaluate(
      'code-cache.mjs',
      `const { exports, keep } = bin.loadWithCache(...${JSON.stringify([join(folder, 'main.cjs'), cache])});
       const word = exports.main(); keep(); process.stdout.write(word);`,
    ).stdout;

  it('is written once and then used', () => {
    write('쿼럼');
    expect(run()).toBe('쿼럼');
    const { ino } = statSync(cacheFile());
    expect(run()).toBe('쿼럼');
    expect(statSync(cacheFile()).ino).toBe(ino);
  });

  it('is not used for other code of the same length', () => {
    write('old');
    run();
    write('new');
    expect(run()).toBe('new');
  });

  it('is replaced when it is damaged', () => {
    write('whole');
    run();
    const damaged = Buffer.from(readFileSync(cacheFile(), 'latin1').replace('whole', 'wrong'), 'latin1');
    expect(damaged.includes('wrong')).toBe(true);
    writeFileSync(cacheFile(), damaged);
    expect(run()).toBe('whole');
    expect(readFileSync(cacheFile()).includes('wrong')).toBe(false);
  });

  it('is done without where it cannot be written', () => {
    write('runs');
    expect(run(join(folder, 'main.cjs', 'bytecode'))).toBe('runs');
  });

  it.skipIf(process.platform === 'win32')('is not kept in a folder that others can write to', () => {
    const ask = () => evaluate('private-folder.mjs', 'process.stdout.write(bin.privateFolder())');
    const own = ask().stdout;
    expect(statSync(own).mode & 0o777).toBe(0o700);
    chmodSync(own, 0o777);
    expect(ask().stderr).toContain('others can write to');
  });
});
