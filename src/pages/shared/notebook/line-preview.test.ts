import { expect, test } from 'vitest';
import { previewOf } from './line-preview';
import type { StepLine } from './StepLines';

test('a long file is cut to its first lines and its unchecked ones', () => {
  const lines = [...'abcdefghi'].map((text): StepLine => ({ text, mark: text === 'f' ? 'unchecked' : undefined }));

  expect(previewOf(lines).map(({ text }) => text)).toEqual([...'abc…f…']);
  expect(previewOf(lines.slice(0, 4))).toEqual(lines.slice(0, 4));
});
