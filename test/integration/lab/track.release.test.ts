import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readLab } from '../../../src/lab/format/read-lab';
import { grade, unmetRequiredGoals } from '../../../src/lab/grading/goals';
import { latchGoals, settle } from '../../../src/lab/grading/settle';
import { failedTrial } from '../../../src/lab/prover/play';
import { labWorld } from '../../../src/lab/worlds/lab-world';
import { parseBlocks } from '../../../src/pages/shared/markdown/blocks';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';

/** How long a reader takes to get to the next block of commands. */
const READING_MS = 10_000;

function labNamed(id: string) {
  const names = readdirSync(`labs/${id}`).filter((name) => name.includes('.'));
  return readLab(id, Object.fromEntries(names.map((name) => [name, readFileSync(`labs/${id}/${name}`, 'utf8')])));
}

const blocksOf = (text: string) => parseBlocks(text).flatMap((block) => (block.kind === 'command' ? [block] : []));

// These texts also have the reader cause faults, which no solution does.
test.each(['fence-loop', 'sbd', 'drbd', 'drbd-split-brain'])(
  'typing the guided text of %s passes the lab',
  async (id) => {
    const lab = labNamed(id);
    expect(blocksOf(lab.text.ko)).toEqual(blocksOf(lab.text.en));
    let world = await labWorld(lab, 1, async () => lab);
    for (const { commands } of blocksOf(lab.text.en)) {
      const sandbox = new Sandbox(world);
      for (const { machine, text } of commands) await sandbox.type({ machine, command: text });
      await sandbox.wait(READING_MS);
      await latchGoals(lab, sandbox);
      world = await settle(lab, sandbox.world);
    }
    expect(unmetRequiredGoals(lab, await grade(lab, world))).toEqual([]);
    expect(await failedTrial(lab, world)).toBeUndefined();
  },
  240_000,
);
