import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readLab } from '../../../src/lab/format/read-lab';
import { grade } from '../../../src/lab/grading/goals';
import { settle } from '../../../src/lab/grading/settle';
import { labWorld } from '../../../src/lab/worlds/lab-world';
import { parseBlocks } from '../../../src/pages/shared/markdown/blocks';
import { Simulation } from '../../../src/simulation/simulation';

/** Whoever types what the text of the first lab says, in its order, has done all that is asked. */
test.each(['ko', 'en'] as const)(
  'the text of the first lab (%s) leaves no step out',
  async (language) => {
    const names = ['lab.yaml', 'ko.md', 'en.md', 'solution.sh'];
    const files = names.map((name) => [name, readFileSync(`labs/cluster-lab/${name}`, 'utf8')]);
    const lab = readLab('cluster-lab', Object.fromEntries(files));
    const simulation = Simulation.ofFork(await labWorld(lab, 1, async () => lab));
    for (const block of parseBlocks(lab.text[language]))
      for (const { machine, text } of block.kind === 'command' ? block.commands : [])
        await simulation.command(machine, text, { limit: 600_000 });
    const verdicts = await grade(lab, await settle(lab, simulation.world));
    expect(verdicts.filter(({ verdict }) => verdict !== 'met')).toEqual([]);
  },
  120_000,
);
