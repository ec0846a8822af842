import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { labIds } from '../../../tools/lab-ids';
import { differences } from '../../../tools/recorder/labs/checkpoint';
import { missingEvidence } from '../../../tools/recorder/labs/claims';
import { readEntries, readPlays, recordedPlays, scenarioPath } from '../../../tools/recorder/labs/plays';
import { labScenario } from '../../../tools/recorder/labs/scenario';
import { readScenario } from '../../../tools/recorder/scenario/read';

const catalogue = labCatalogue();

test('an entry says of every lab how it is played, or why not', () => {
  expect(Object.keys(readEntries()).sort()).toEqual(labIds().sort());
});

const recorded = recordedPlays().map((play) => [play.id, play] as const);

test.each(recorded)('%s is as it was recorded (`npm run record:lab` records it again)', async (id, play) => {
  const { text } = await labScenario(play, (other) => catalogue.lab(other));
  expect(text).toBe(readFileSync(scenarioPath(id), 'utf8'));
});

test('an entry that differs pins the lines that do', () => {
  expect(readPlays().flatMap(({ id, differs }) => (differs?.lines.length === 0 ? id : []))).toEqual([]);
});

const unrecorded = readPlays().filter(({ id }) => !recorded.some(([other]) => other === id));

test('each play that awaits its recording gives a scenario that the recorder accepts', async () => {
  for (const play of unrecorded) {
    const { text } = await labScenario(play, (other) => catalogue.lab(other));
    expect(() => readScenario(play.id, text)).not.toThrow();
  }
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

test('fencings are compared if the recording counted them', () => {
  const simulated = { failed: [], fencings: { node2: 1 }, nodes: {} };
  expect(differences({ failed: [], nodes: {} }, simulated)).toEqual([]);
  expect(differences({ ...simulated, fencings: { node2: 3 } }, simulated)).toEqual([
    'real node2: fenced 3 times',
    'simulated node2: fenced once',
  ]);
});

test('a claim needs evidence in the real checkpoints', () => {
  const real = { solved: { failed: [], nodes: { node1: ['up'], node2: ['off'] } } };
  const missing = (evidence: object) => missingEvidence({ fails: 'web', says: 'is off', ...evidence }, real);

  expect(missing({ seen: { solved: ['node2: off'] }, unseen: { solved: ['node1: off'] } })).toEqual([]);
  expect(missing({})).toEqual(['claim: it names no evidence']);
  expect(missing({ seen: { solved: ['node1: off'] } })).toEqual(['claim: solved lacks "node1: off"']);
  expect(missing({ unseen: { solved: ['off'] } })).toEqual(['claim: solved has "off"']);
  expect(missing({ unseen: { later: ['off'] } })).toEqual(['claim: there is no checkpoint later']);
});
