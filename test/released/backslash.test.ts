import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readLabFiles } from '../../src/cli/labs';
import { checkResult } from '../../src/engine/class/check';
import { readAs } from '../../src/engine/class/code';
import { resultSchema } from '../../src/engine/class/result';
import { stageOf } from '../../src/engine/replay/stage';
import { simulations } from '../../src/engine/simulations';
import { engineWith } from './specimens';

const LAB = 'test/released/1.0.0/backslash';

test("a stray backslash in work of 1.0.0 doesn't swallow the next command", { timeout: 120_000 }, async () => {
  const stored = readAs(resultSchema, readFileSync(`${LAB}.code.txt`, 'utf8'));
  const { score } = await checkResult(stored, readLabFiles(LAB), stageOf(engineWith(simulations), simulations));
  expect(score).toMatchObject({ points: 2, passed: true });
});
