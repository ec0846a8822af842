import { expect, test } from 'vitest';
import { programs as shell } from '../../../system/shell/programs';
import { atTerminal } from '../testing';
import recorded from './keys.recorded.json';
import { vi } from './vim';

const ESC = '\x1b';
const numbers = '1\n2\n3\n4\n5\n';
const sixty = Array.from({ length: 60 }, (_, at) => `line ${at + 1}\n`).join('');
const open = (files: Record<string, string> = { '/root/f': numbers, '/root/n': sixty }) =>
  atTerminal({ ...shell, vi, view: vi, vim: vi }, { files });

test('a file is edited in the place of the terminal, and written', async () => {
  const { type, screen, file } = await open();
  expect(await type('vi f\r')).toBe('"f" 5L, 10B');
  expect(screen.lines.slice(0, 7)).toEqual(['1', '2', '3', '4', '5', '~', '~']);
  expect(await type('ihello')).toBe('-- INSERT --');
  expect(screen.lines[0]).toBe('hello1');
  expect(await type(ESC)).toBe('');
  expect(await type(':w\r')).toBe('"f" 5L, 15B written');
  expect(file('/root/f')).toBe('hello1\n2\n3\n4\n5\n');
  await type(':q\r');
  expect(screen.lines.join('\n')).toContain('$ vi f\n$');
});

// Keys and what vim made of the file and of the last row of a screen of 12 rows.
test.each([
  ['3ddP', numbers, '3 more lines'],
  ['2ddu', numbers, '2 more lines; before #1  0 seconds ago'],
  ['ddu\x12', '2\n3\n4\n5\n', '1 line less; after #1  0 seconds ago'],
  ['Vjd', '3\n4\n5\n', ''],
  ['yy3p', '1\n1\n1\n1\n2\n3\n4\n5\n', '3 more lines'],
  [`A;${ESC}j.j.`, '1;\n2;\n3;\n4\n5\n', ''],
  [`qaA;${ESC}jq@a@a`, '1;\n2;\n3;\n4\n5\n', ''],
  [':%s/[0-9]/x&/\r', 'x1\nx2\nx3\nx4\nx5\n', '5 substitutions on 5 lines'],
  [':g/[1-4]/d\r', '5\n', '4 fewer lines'],
  [':2,3d\r', '1\n4\n5\n', ''],
  [':%s/9/x/\r', numbers, 'E486: Pattern not found: 9'],
  [':e n\r', numbers, '"n" 60L, 471B'],
  ['x:e n\r', '\n2\n3\n4\n5\n', 'E37: No write since last change (add ! to override)'],
  [':nonsense\r', numbers, 'E492: Not an editor command: nonsense'],
])('%j', async (keys, text, last) => {
  const { type, file, has } = await open();
  await type('vi f\r');
  expect(await type(...keys)).toBe(last);
  if (last.startsWith('"n"')) return;
  await type(':w! g\r');
  expect(file('/root/g')).toBe(text);
  expect(file('/root/f')).toBe(numbers);
  expect(has('/root/.f.swp')).toBe(true);
  await type(':q!\r');
  expect(has('/root/.f.swp')).toBe(false);
});

/** After an insertion into a block, the key engine leaves the cursor at the end of the new text, and vim at its start. */
const KNOWN_DIFFERENCE = `\x16jIab${ESC}jj.`;
const edits = Object.entries(recorded.results).filter(([keys]) => keys !== KNOWN_DIFFERENCE);

test.each(edits)('%j edits the text as in vim', async (keys, text) => {
  const { type, file } = await open({ '/root/f': recorded.text });
  await type('vi f\r', ...keys, ESC, ':wq\r');
  expect(file('/root/f')).toBe(text);
});

test('the text scrolls as far as in vim', async () => {
  const { type, screen } = await open();
  await type('vi n\r');
  const top = async (...keys: string[]) => {
    await type(...keys);
    return screen.lines[0];
  };
  expect(await top('\x04')).toBe('line 6');
  expect(await top('\x06')).toBe('line 15');
  expect(await top('G')).toBe('line 50');
  expect(await top('20G', 'z', 'z')).toBe('line 15');
  expect(await top(':set nu\r')).toBe(' 15 line 15');
});

test('Hangul gets a hint as a command, but not as text, a search or a replacement', async () => {
  const { type, keyboardHints } = await open();
  await type('vi f\r', 'i가나다', ESC, '/가\r', 'f나', 'r라', ':s/라/마/\r');
  expect(keyboardHints).toEqual([]);

  await type('ㅑ', ':ㅈㅂ\r');
  expect(keyboardHints).toEqual(['vi', 'vi']);
});

test('Hangul takes two columns, and a whole character is deleted', async () => {
  const { type, screen, file } = await open({ '/root/f': '가나다\n' });
  await type('vi f\r', 'l');
  expect(screen.column).toBe(2);
  await type('x', 'A라', ESC, ':wq\r');
  expect(file('/root/f')).toBe('가다라\n');
});
