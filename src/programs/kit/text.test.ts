import { expect, test } from 'vitest';
import { counted, plural, quoteShellWord } from './text';

test('numbers and their words', () => {
  expect([0, 1, 2].map((count) => counted(count, 'reply', 'replies'))).toEqual(['0 replies', '1 reply', '2 replies']);
  expect(plural(['a'], 'id')).toBe('id');
  expect(plural([], 'id')).toBe('ids');
});

test('words for the shell are quoted where they must be', () => {
  expect(['a=1', 'a b', '', "it's"].map((word) => quoteShellWord(word))).toEqual(['a=1', "'a b'", "''", "'it'\\''s'"]);
  expect(quoteShellWord("it's", `'"'"'`)).toBe(`'it'"'"'s'`);
});

test("exactly the characters that Python 3.11's shlex.quote was seen to leave alone need no quotes", () => {
  const characters = Array.from({ length: 299 }, (_, at) => String.fromCharCode(at + 1));
  expect(characters.filter((each) => quoteShellWord(each) === each).join('')).toBe(
    '%+,-./0123456789:=@ABCDEFGHIJKLMNOPQRSTUVWXYZ_abcdefghijklmnopqrstuvwxyz',
  );
});
