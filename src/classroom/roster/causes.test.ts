import { expect, test } from 'vitest';
import type { Cause } from '../../explain/explanation';
import { asTranslated } from '../../text/translated';
import { groupsByCause } from './causes';

const cause = (kind: Cause['kind'], label: string): Cause => ({
  kind,
  label: asTranslated(label),
  text: asTranslated(''),
  lines: [],
  machines: [],
  corrected: [],
});

test('students with one label form a group, and the commonest slip comes first', () => {
  const causes = [
    null,
    cause('next', 'n'),
    cause('next', 'n'),
    cause('change', 'a'),
    cause('change', 'b'),
    cause('refused', 'b'),
  ];
  const groups = groupsByCause(causes.map((each, at) => ({ name: `s${at}`, cause: each })));
  expect(groups.map((group) => [group.cause?.label.en, group.names.join()])).toEqual([
    ['b', 's4,s5'],
    ['a', 's3'],
    ['n', 's1,s2'],
    [undefined, 's0'],
  ]);
});
