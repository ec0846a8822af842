import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { findOriginal, textOf } from './originals';
import { passagesInCode } from './passages';
import { sharedRuns } from './runs';

const SENTENCE = 'warm the pot before you add the leaves';
const SYNOPSIS = 'Usage: brew tea [green | black] for cups in pot';

const isFound = (code: string, original = `${SYNOPSIS}\n${SENTENCE}`) =>
  sharedRuns(passagesInCode('brew.ts', code), ['brew'], () => original).length > 0;

test.each([
  ['help', `const HELP = '${SENTENCE}'`, true],
  ['a description', `add({ description: '${SENTENCE}' })`, true],
  ["an option's explanation", `optionList('-w  ${SENTENCE}')`, true],
  ['an explanation beside a synopsis', `print('Usage: brew [-w]   ${SENTENCE}')`, true],
  ['a comment on two lines', "file(['# Warm the pot,', '# before you add the leaves.'])", true],
  ['a string in pieces', "const help = 'warm the pot ' + 'before you add the leaves'", true],
  ['seven words', "const help = 'warm the pot before you add the water'", false],
  ['a message', `refuse('${SENTENCE}')`, false],
  ['a synopsis', `const USAGE = '${SYNOPSIS}'`, false],
])('whether it counts as copied: %s', (_, code, expected) => {
  expect(isFound(code)).toBe(expected);
});

function rootWith(files: Record<string, string | Buffer>): string {
  const root = mkdtempSync(join(tmpdir(), 'quorate-prose-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), content);
  }
  return root;
}

test('programs and compressed manual pages are read', () => {
  const root = rootWith({
    'brew/bin/brew': `\0\x01${SENTENCE}\0`,
    'brew/man1/brew.1.gz': gzipSync('warm the \\fBpot\\fR\n.I before\nyou add the leaves'),
  });
  const { files } = findOriginal('brew', [root]);
  expect(files.map((path) => isFound(`const HELP = '${SENTENCE}'`, textOf(path)))).toEqual([true, true]);
});

test('a package that lacks files, or is absent, is not complete', () => {
  const root = rootWith({ 'var/lib/dpkg/info/brew.list': '/bin\n/bin/brew\n/man1/brew.1.gz\n', 'bin/brew': '' });
  expect(findOriginal('brew', [root])).toMatchObject({ files: [join(root, 'bin/brew')], isComplete: false });
  expect(findOriginal('pour', [root])).toMatchObject({ files: [], isComplete: false });
});
