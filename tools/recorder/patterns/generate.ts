import * as fc from 'fast-check';

export interface PatternCase {
  /** An extended regular expression. */
  readonly pattern: string;
  readonly subjects: readonly string[];
}

const SUBJECTS_PER_PATTERN = 4;
const QUANTIFIERS = ['', '', '', '', '*', '+', '?', '?', '{2}', '{1,2}', '{0,2}'];

/** Small alphabets make alternatives overlap, which is where the first and the longest match differ. */
const ALPHABETS = [
  { atoms: ['a', 'a', 'b', 'b', 'c', 'ab', '.', '[ab]', '[^a]'], words: ['a', 'a', 'b', 'b', 'c', 'ab'] },
  {
    atoms: ['node', 'node1', '1', '10', '2', '[0-9]', '[0-4]', '[[:digit:]]', '[[:alpha:]]', '\\.', ' '],
    words: ['node', 'node1', '1', '10', '0', '25', '.', ' '],
  },
];

function patterns(atoms: readonly string[], depth: number): fc.Arbitrary<string> {
  const atom = fc.constantFrom(...atoms);
  const operand =
    depth === 0
      ? atom
      : fc.oneof(
          atom,
          atom,
          patterns(atoms, depth - 1).map((body) => `(${body})`),
        );
  const term = fc.tuple(operand, fc.constantFrom(...QUANTIFIERS)).map((parts) => parts.join(''));
  const branch = fc.array(term, { minLength: 1, maxLength: 3 }).map((terms) => terms.join(''));
  return fc.array(branch, { minLength: 1, maxLength: 3 }).map((branches) => branches.join('|'));
}

export function generateCases(seed: number, count: number): Promise<PatternCase[]> {
  const cases = ALPHABETS.flatMap(({ atoms, words }) => {
    const subject = fc.array(fc.constantFrom(...words), { minLength: 1, maxLength: 7 }).map((parts) => parts.join(''));
    const subjects = fc.array(subject, { minLength: SUBJECTS_PER_PATTERN, maxLength: SUBJECTS_PER_PATTERN });

    return [0, 1, 1, 2].map((depth) => {
      const anchored = fc
        .tuple(fc.constantFrom('', '', '', '^'), patterns(atoms, depth), fc.constantFrom('', '', '', '$'))
        .map((parts) => parts.join(''));
      return fc.record({ pattern: anchored.filter(({ length }) => length <= 60), subjects });
    });
  });

  return fc.sample(fc.noBias(fc.oneof(...cases)), { seed, numRuns: count });
}
