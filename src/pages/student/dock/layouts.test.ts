import { expect, test } from 'vitest';
import { defaultLayout, refitted } from './layouts';

const LAPTOP = { width: 1366, fontSize: 14 };

function savedWith(weights: readonly number[]) {
  const saved = defaultLayout('student', LAPTOP);
  const children = saved.layout.children?.map((column, index) => ({ ...column, weight: weights[index] }));
  return { ...saved, layout: { ...saved.layout, children } };
}

test('the columns that earlier releases saved are fitted to the screen', () => {
  expect(refitted(savedWith([28, 42, 30]), LAPTOP)).toEqual(defaultLayout('student', LAPTOP));
});

test('columns that the user has dragged stay as they are', () => {
  expect(refitted(savedWith([35, 35, 30]), LAPTOP)).toEqual(savedWith([35, 35, 30]));
});
