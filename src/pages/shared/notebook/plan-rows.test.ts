import { expect, test } from 'vitest';
import { planOf } from '../../../authoring/explicit/plan';
import { readExplicit } from '../../../authoring/explicit/read';
import { isGap } from './plan-rows';

test('a paragraph among the steps is a gap, unlike an introduction, a heading or a table', () => {
  const block = '```sh oak\nuseradd kim\n```';
  const parts = ['You have two nodes.', 'Add kim.', block, '## Next', '| a | b |', 'Add lee too.', 'Again:', block];
  const exercise = readExplicit(parts.join('\n\n'));

  expect(planOf(exercise.cells).filter((item) => isGap(item, exercise))).toMatchObject([{ text: 'Add lee too.' }]);
});
