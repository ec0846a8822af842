import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import type { Lab } from '../../../src/lab/format/model';
import { missingEvidence, untoldClaim } from '../../../tools/recorder/labs/claims';
import { type Play, readPlay, readPlays, recordedCheckpoints, recordedPlays } from '../../../tools/recorder/labs/plays';
import { compareLab } from '../../../tools/recorder/labs/simulate';

const catalogue = labCatalogue();
const find = (id: string) => catalogue.lab(id);

const recorded = recordedPlays().map((play) => [play.id, play] as const);
const claimsOf = (plays: readonly Play[]) =>
  plays.flatMap((play) => (play.wrong ? [[play.id, play.wrong, play] as const] : []));

test.each(recorded)('%s has the outcomes that the real nodes had', async (id, play) => {
  const real = recordedCheckpoints(id);
  // A solution may end by removing what it has built.
  const duringSolution = Object.entries(real).filter(([name]) => /(^|\.)(solved|step-\d+)$/.test(name));
  const seen = duringSolution.flatMap(([, { nodes }]) => Object.values(nodes).flatMap((lines) => lines.slice(1)));
  expect(seen).not.toEqual([]);

  expect(await compareLab(play, real, find)).toEqual(play.differs?.lines ?? []);
});

test.each(claimsOf(readPlays()))('%s fails with the words that its entry quotes', async (_id, claim, play) => {
  expect(await untoldClaim(play, claim, find)).toEqual([]);
});

test.each(claimsOf(recordedPlays()))('%s failed on the real nodes as the student is told', (id, claim) => {
  expect(missingEvidence(claim, recordedCheckpoints(id))).toEqual([]);
});

test('a solution that lets the other node win the fence race is noticed', async () => {
  const lab = await find('fence-race');
  const swap = (command: string) => command.replace(/:node2$/, '$& pcmk_delay_base=20s');
  const solutions = lab.solutions.map(({ file, steps }) => ({
    file,
    steps: steps.map((step) => ({ ...step, command: swap(step.command) })),
  }));
  const changed: Lab = { ...lab, solutions, variant: () => changed };

  const lines = await compareLab(readPlay(lab.id), recordedCheckpoints(lab.id), async () => changed);
  expect(lines).toContain('1-exam-race: simulated node1: rebooted');
});
