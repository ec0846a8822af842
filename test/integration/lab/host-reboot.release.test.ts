import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { typed } from '../../../src/lab/grading/testing';
import { recordTrial } from '../../../src/lab/grading/unscored-trials';
import { play } from '../../../src/lab/prover/play';
import type { World } from '../../../src/world/world';

// A goal refuses the lab's own near miss first, so the lab's proof never sees this promise fail.
test("a guest that doesn't start with its host breaks the promise about the host's reboot", async () => {
  const loaded = await labCatalogue().load('building');
  const { lab } = loaded;
  const solved = (await play(lab, await loaded.start(1), lab.solutions[0]?.steps ?? [])).at(-1) as World;
  const world = await typed(solved, 'virsh autostart --disable node2', 'host');

  const { result } = await recordTrial(lab, 'host-reboots', world);
  expect(result.verdict).toBe('failed');
  expect(result.detail.en).toMatch(/node2.*host reboots/);
});
