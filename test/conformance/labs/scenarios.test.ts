import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { labIds, steppedLabIds } from '../../../tools/lab-ids';
import { differences } from '../../../tools/recorder/labs/checkpoint';
import { missingEvidence } from '../../../tools/recorder/labs/claims';
import { movesOf } from '../../../tools/recorder/labs/moves';
import { playedLabs } from '../../../tools/recorder/labs/played-labs';
import { readEntries, readPlay, readPlays, recordedPlays, scenarioPath } from '../../../tools/recorder/labs/plays';
import { labScenario } from '../../../tools/recorder/labs/scenario';
import { readScenario } from '../../../tools/recorder/scenario/read';

const catalogue = labCatalogue();

test('an entry says of every lab without steps how it is played, or why not', () => {
  const ids = Object.keys(readEntries()).filter((id) => !steppedLabIds().includes(id));
  expect(ids.sort()).toEqual(labIds().sort());
});

function stretchOf(from: string, to: string) {
  const stretch = { from: `whole-course--${from}`, to: `whole-course--${to}`, world: 'san' };
  return { ...readPlay('whole-course'), stretch, checkAfter: [], faults: [] };
}

test('a stretch has a checkpoint after each of its parts', async () => {
  const play = stretchOf('lvm', 'nfs');
  const moves = movesOf(await playedLabs(play, (id) => catalogue.lab(id)), play);

  const names = moves.flatMap((move) => ('checkpoint' in move ? move.checkpoint : []));
  expect(names).toEqual(['lvm.solved', 'nfs--slides.solved', 'nfs.solved']);
});

test('a stretch that ends before it begins is refused', async () => {
  const labs = playedLabs(stretchOf('cluster', 'machines'), (id) => catalogue.lab(id));
  await expect(labs).rejects.toThrow("whole-course--machines doesn't follow whole-course--cluster");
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
