import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { lastResort } from '../../../src/lab/grading/advice';
import { grade } from '../../../src/lab/grading/goals';
import { aftermath, play } from '../../../src/lab/prover/play';
import { expandRanges, parseScript } from '../../../src/simulation/scripts/script';
import type { World } from '../../../src/world/world';

const catalogue = labCatalogue();

test.each([
  ['lvm', 'disk', /^ha_lvm_group worked .* vg_ha_lvm\/lv_ha_lvm is gone from the disk/],
  ['apache', 'port', /^ha_httpd worked when you began, and no longer does/],
  ['mysql', 'address', /^ha_httpd worked .* lost its address 192\.168\.90\.210/],
])(
  "%s: taking an earlier service's %s fails, and names that service",
  { timeout: 600_000 },
  async (step, what, reason) => {
    const exercise = await catalogue.load(`whole-course--${step}`);
    const { lab } = exercise;
    const steps = expandRanges(parseScript(lab.files[`wrong/earlier-${what}.sh`] as string));
    const end = (await play(lab, await exercise.start(1), steps)).at(-1) as World;

    const verdicts = await grade(
      { ...lab, goals: lab.goals.filter(({ id }) => id === 'earlier') },
      await aftermath(end),
    );
    expect(verdicts).toMatchObject([{ verdict: 'unmet', reason: { en: expect.stringMatching(reason) } }]);
    expect((await lastResort(lab, end, 'earlier'))?.command?.text).toMatch(/^crm_mon/);
  },
);
