import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { BoundedRegExp, LenientRegExp } from './bounded-regexp';
import { PatternLimitError } from './limit';

/** Never matches, but looks so costly that the native matcher isn't used. */
const COSTLY = '|#(?:#+)+';

const ATOMS = String.raw`a a b B . [ab] [^a] \w \s \x61 한 \1 \2 (?:^) (?:$) (?:\b) (?:)`.split(' ');
const QUANTIFIERS = ['', '', '', '*', '+', '?', '*?', '+?', '??', '{2}', '{0,2}', '{1,}'];

function patterns(depth: number): fc.Arbitrary<string> {
  const atom = fc.constantFrom(...ATOMS);
  if (depth === 0) return atom;

  const group = fc
    .tuple(fc.constantFrom('', '', '', '?:', '?=', '?!', '?<=', '?<!'), patterns(depth - 1))
    .map(([kind, body]) => `(?:(${kind}${body}))`);
  const term = fc.tuple(fc.oneof(atom, group), fc.constantFrom(...QUANTIFIERS)).map((parts) => parts.join(''));
  const sequence = fc.array(term, { minLength: 1, maxLength: 3 }).map((terms) => terms.join(''));
  return fc.array(sequence, { minLength: 1, maxLength: 2 }).map((branches) => branches.join('|'));
}

function expectSameMatches(source: string, flags: string, text: string): void {
  const matches = (regex: RegExp) =>
    [...text.matchAll(regex)].map((match) => JSON.stringify([match, match.index, match.groups, match.indices]));
  expect(matches(new BoundedRegExp(source + COSTLY, `dg${flags}`))).toEqual(matches(new RegExp(source, `dg${flags}`)));
}

test('finds the same matches and groups as RegExp', async () => {
  const texts = fc.string({ unit: fc.constantFrom(...'aaabbA \n한'), maxLength: 6 });
  const flags = fc.constantFrom('', 'i', 'm', 's', 'y');
  await fc.assert(fc.property(patterns(3), flags, texts, expectSameMatches), { seed: 1, numRuns: 1000 });
});

test.each([
  [String.raw`(?<word>\w+) \k<word>`, '', 'a the the b'],
  [String.raw`\p{L}+\P{L}\u{1f600}.`, 'u', '노드 😀😀'],
  [String.raw`(?<=(.))\ud83d\ude00+`, 'u', '😁😀😀'],
  [String.raw`a{,2}]\c\8\101\k<x>\p{2}`, '', 'a{,2}]\\c8Ak<x>pp'],
  [String.raw`[(\]/]+[^]\((a)\1`, '', '(]/\n(aa'],
])('reads %s as RegExp does', (source, flags, text) => {
  expect(text).toMatch(new RegExp(source, flags));
  expectSameMatches(source, flags, text);
});

test.each(['(a+)+$', '(a|aa)*c', '(.*)*c', '.*.*.*.*.*c', '(a?){40}a{40}c', '(?=(a+)+$)', '(?<=c(a*)*)b', 'a*c'])(
  '%s ends on a long text',
  (source) => {
    expect(new BoundedRegExp(source).test(`${'a'.repeat(20_000)}b`)).toBe(false);
  },
);

test.each(['a*a', 'a*.', '(a+)A', 'a*:?', String.raw`a*\w`])('a row of %s is not taken for cheap', (part) => {
  expect(new BoundedRegExp(`x${part.repeat(20)}$`, 'i').test(`x${'a'.repeat(100)}!\n`)).toBe(false);
});

test('a global test continues after its last match', () => {
  const regex = new BoundedRegExp('a', 'g');
  expect([1, 2, 3, 4].map(() => regex.test('aba') && regex.lastIndex)).toEqual([1, 3, false, 1]);
});

test('replace and split are bounded too', () => {
  const run = 'a'.repeat(100);
  expect(`${run} ab`.replace(new BoundedRegExp('(a+)+b', 'g'), '<$1>')).toBe(`${run} <a>`);
  expect(`${run} ab.`.split(new BoundedRegExp('(?:a+)+b'))).toEqual([`${run} `, '.']);
});

test.each([String.raw`(a+)+\1$`, '((a?){1000}){1000}'])('%s reaches the limit', (source) => {
  const text = `${'a'.repeat(100)}b`;
  expect(() => new BoundedRegExp(source).test(text)).toThrow(PatternLimitError);
  expect(new LenientRegExp(source).test(text)).toBe(false);
});
