import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readLabFiles } from '../../src/cli/labs';
import { checkResult } from '../../src/engine/class/check';
import { readAs } from '../../src/engine/class/code';
import { type Result, resultSchema, sealed } from '../../src/engine/class/result';
import { stageOf } from '../../src/engine/replay/stage';
import { simulations } from '../../src/engine/simulations';
import { RELEASE } from '../../src/kernel/release';
import { engineWith } from './specimens';

const LAB = 'test/released/0.12.2/kdump-port';
const SLOW = { timeout: 900_000 };

const stored = readAs(resultSchema, readFileSync(`${LAB}.result.json`, 'utf8'));
const check = (result: Result) => checkResult(result, readLabFiles(LAB), stageOf(engineWith(simulations), simulations));

test("a result that 0.12.2 failed for fence_kdump's port keeps its grade", SLOW, async () => {
  const { score, exam } = await check(stored);
  expect(score).toMatchObject({ points: 1, passed: false });
  expect(exam?.faults[0]?.detail.en).toContain('7410/udp');
});

test('the same work passes if it is handed in today', SLOW, async () => {
  const { score, exam } = await check(sealed({ ...stored, release: RELEASE }));
  expect(score, exam?.faults[0]?.detail.en).toMatchObject({ points: 1, passed: true });
});
