import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readLabFiles } from '../../src/cli/labs';
import { checkResult } from '../../src/engine/class/check';
import { readAs } from '../../src/engine/class/code';
import { resultSchema } from '../../src/engine/class/result';
import { stageOf } from '../../src/engine/replay/stage-of';
import { simulations } from '../../src/engine/simulations';
import { engineWith } from './specimens';

const LAB = 'test/released/0.12.2/kdump-port';
const SLOW = { timeout: 900_000 };

const stored = readAs(resultSchema, readFileSync(`${LAB}.result.json`, 'utf8'));

test("a result that 0.12.2 failed for fence_kdump's port passes", SLOW, async () => {
  const { score, exam } = await checkResult(stored, readLabFiles(LAB), stageOf(engineWith(simulations), simulations));
  expect(score, exam?.faults[0]?.detail.en).toMatchObject({ points: 1, passed: true });
});
