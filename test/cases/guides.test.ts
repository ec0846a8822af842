import { join } from 'node:path';
import { test } from 'vitest';
import { readJsonLines } from '../../src/conformance/recording';
import { everydayIf } from '../../src/kernel/test-runs';
import { listFiles } from '../../tools/folders';
import { expectKnownDifferences } from '../conformance/known-differences';
import { type Expectation, unmet } from './expectation';
import { play } from './quorate';

type Guide = [header: { world: string; note: string; everyday?: boolean }, ...steps: { expect?: Expectation }[]];

const FOLDER = 'test/cases/guides';

for (const file of listFiles(FOLDER).filter((path) => path.endsWith('.jsonl'))) {
  const name = file.replace('.jsonl', '');
  const [{ world, note, everyday = false }, ...steps] = readJsonLines(join(FOLDER, file)) as Guide;

  test(`${name}: ${note}`, everydayIf(everyday), async () => {
    const outputs = await play(world, steps);
    const failures = outputs.flatMap((output, at) => unmet(`${name}:${at + 2}`, steps[at]?.expect ?? {}, output));
    expectKnownDifferences(FOLDER, name, failures);
  });
}
