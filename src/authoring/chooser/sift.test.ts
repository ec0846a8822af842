import { expect, test } from 'vitest';
import { asTranslated } from '../../text/translated';
import { type Candidate, firstDemanded, sifted } from './sift';

const having = (letter: string, demanded: Candidate<string>['demanded']): Candidate<string> => ({
  text: asTranslated(`${letter} ${demanded}`),
  demanded,
  isMetBy: (seen) => seen.includes(letter),
});

const SIDES = { solution: 'abc', other: 'a' };

test('what the solution brings about is demanded, and what it only keeps is demanded if it must last', async () => {
  const candidates = ['a', 'b', 'z'].flatMap((letter) =>
    (['always', 'if-changed', 'on-request'] as const).map((demanded) => having(letter, demanded)),
  );
  const kept = await sifted(candidates, SIDES);

  expect(kept.map(({ text, differs, isDefault }) => [text.en, differs, isDefault])).toEqual([
    ['a always', false, true],
    ['a if-changed', false, false],
    ['a on-request', false, false],
    ['b always', true, true],
    ['b if-changed', true, true],
    ['b on-request', true, false],
  ]);
});

test('a candidate that another right solution fails gives way to the next', async () => {
  const candidates = ['a', 'b', 'c'].map((letter) => having(letter, 'if-changed'));
  const allows = async ({ isMetBy }: Candidate<string>) => isMetBy('c');

  expect(await firstDemanded(candidates, SIDES)).toBe(candidates[1]);
  expect(await firstDemanded(candidates, { ...SIDES, allows })).toBe(candidates[2]);
});
