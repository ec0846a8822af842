import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { differences } from '../../../tools/recorder/labs/checkpoint';
import { readPlays, recordedLabs, scenarioPath } from '../../../tools/recorder/labs/plays';
import { labScenario } from '../../../tools/recorder/labs/scenario';

const catalogue = labCatalogue();

test('plays.yaml says of every lab how it is played, or why not', () => {
  expect(Object.keys(readPlays()).sort()).toEqual(readdirSync('labs').sort());
});

test.each(recordedLabs())('%s is as it was recorded (`npm run record:lab` records it again)', async (id, play) => {
  const { text } = await labScenario(id, play, (other) => catalogue.lab(other));
  expect(text).toBe(readFileSync(scenarioPath(id), 'utf8'));
});

test('checkpoints differ by what only one side shows, in any order', () => {
  const real = { failed: ['mount'], nodes: { node1: ['up', 'order', 'order', 'web'], node2: ['off'] } };
  const simulated = { failed: [], nodes: { node1: ['up', 'web', 'order'], node2: ['rebooted'] } };
  expect(differences(real, simulated)).toEqual([
    'real failed: mount',
    'real node1: order',
    'real node2: off',
    'simulated node2: rebooted',
  ]);
});
