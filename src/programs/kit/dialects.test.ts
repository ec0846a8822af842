import { expect, test } from 'vitest';
import { argparse } from './dialects';

test("negative numbers are operands where Python 3.11's argparse was seen to take them so", () => {
  const words = ['-1', '-1.5', '-.5', '-1.', '-1e3', '-1x', '-1.2.3'];
  expect(words.filter((word) => argparse.operand?.test(word))).toEqual(['-1', '-1.5', '-.5']);
});
