import { test } from 'vitest';
import { readJsonLines } from '../../src/conformance/recording';
import { worldFrom } from '../../src/library/start';
import { sourceOf } from '../../src/library/start/source';
import { commandsFor, type RecordedPattern } from '../../tools/recorder/patterns/commands';
import { machinesOf } from '../integration/machines';
import { expectKnownDifferences } from './known-differences';

const FOLDER = 'test/recordings/patterns';

const recorded = readJsonLines(`${FOLDER}/patterns.jsonl`) as RecordedPattern[];
const world = await worldFrom(sourceOf({ world: 'ready' }), {});

test.each([...new Set(recorded.flatMap(({ outputs }) => Object.keys(outputs)))])(
  '%s matches as the real one does',
  async (name) => {
    const { attempt } = machinesOf(world);
    const failures = [];

    for (const [index, each] of recorded.entries()) {
      const command = commandsFor(each)[name];
      if (command === undefined) continue;

      const { stdout, stderr } = await attempt('node1', command);
      const expected = each.outputs[name];
      if (stdout + stderr !== expected)
        failures.push({ id: `${name}:${index + 1}`, detail: `${command}\n${expected}but got\n${stdout}${stderr}` });
    }

    expectKnownDifferences(FOLDER, name, failures);
  },
);
