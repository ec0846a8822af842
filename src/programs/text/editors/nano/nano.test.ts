import { expect, test } from 'vitest';
import { programs as shell } from '../../../system/shell/programs';
import { atTerminal } from '../testing';
import { nano } from './nano';

const open = () => atTerminal({ ...shell, nano }, { files: { '/root/f': 'one\ntwo\nthree\n' } });

test('nano shows a file with its keys, and writes it when it leaves', async () => {
  const { type, screen, file } = await open();
  await type('nano f\r');
  expect(screen.lines[0]).toMatch(/^ {2}GNU nano 5\.6\.1 +f$/);
  expect(screen.lines.slice(1, 4)).toEqual(['one', 'two', 'three']);
  expect(screen.lines.at(-3)).toMatch(/^ +\[ Read 3 lines ]$/);
  expect(screen.lines.at(-1)).toMatch(/^\^X Exit +\^R Read File/);
  await type('new ', '\x1b[B', '\x0b');
  expect(screen.lines[0]).toMatch(/Modified$/);
  await type('\x18');
  expect(screen.lines.at(-3)).toBe('Save modified buffer?');
  await type('y');
  expect(screen.lines.at(-3)).toBe('File Name to Write: f');
  await type('\r', 'echo left\r');
  expect(screen.lines.join('\n')).toContain('left');
  expect(file('/root/f')).toBe('new one\nthree\n');
});

test('nano searches, replaces and takes back', async () => {
  const { type, screen, file } = await open();
  await type('nano +2 f\r', '\x17', 'thr\r', 'X', '\x1bu', '\x1c', 'o\r', '0\r', 'a');
  expect(screen.lines.at(-3)).toMatch(/\[ Replaced 2 occurrences ]/);
  await type('\x0f', '\r');
  expect(screen.lines.at(-3)).toMatch(/\[ Wrote 3 lines ]/);
  expect(file('/root/f')).toBe('0ne\ntw0\nthree\n');
});
