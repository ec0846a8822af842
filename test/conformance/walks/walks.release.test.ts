import { join } from 'node:path';
import { test } from 'vitest';
import { recordedFiles } from '../../../src/conformance/steps';
import { expectKnownDifferences } from '../known-differences';
import { replayWalk } from './replay';

const FOLDER = 'test/recordings/walks';

test.each(recordedFiles(FOLDER))('each step of %s ends as on the real cluster', async (name) => {
  const { failures } = await replayWalk(join(FOLDER, `${name}.jsonl`));
  expectKnownDifferences(FOLDER, name, failures);
});
