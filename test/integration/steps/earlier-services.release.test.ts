import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { lastResort } from '../../../src/lab/grading/advice';
import { grade } from '../../../src/lab/grading/goals';
import { aftermath, play } from '../../../src/lab/prover/play';
import { expandRanges, parseScript } from '../../../src/simulation/scripts/script';
import type { World } from '../../../src/world/world';

const catalogue = labCatalogue();

test.each([
  ['whole-course--lvm', 'disk', /^ha_lvm_group worked .* vg_ha_lvm\/lv_ha_lvm is gone from the disk/],
  ['whole-course--apache', 'port', /^ha_httpd worked when you began, and no longer does/],
  ['whole-course--mysql', 'address', /^ha_httpd worked .* lost its address 192\.168\.90\.210/],
  ['whole-course-2025--lvm', 'disk', /^ha_lvm_group worked /],
  ['whole-course-2025--nfs', 'disk', /^sdc_group worked /],
  ['whole-course-2025--apache', 'address', /^nfs_group worked .* lost its address 192\.168\.90\.250/],
  ['whole-course-2025--gfs2', 'disk', /^ha_lvm_group worked .* vg_ha_lvm\/lv_ha_httpd is gone from the disk/],
  ['whole-course-2025--tomcat', 'address', /^httpd_group worked .* lost its address 192\.168\.90\.254/],
  ['whole-course-2025--pgsql', 'disk', /^ha_lvm_group worked .* vg_ha_lvm\/lv_ha_nfs is gone from the disk/],
  ['whole-course-2025--mariadb', 'address', /^tomcat_group worked .* lost its address 192\.168\.90\.220/],
  ['whole-course-2025--mariadb', 'port', /^(pgsql-drbd-clone|database) worked /],
])(
  "%s: taking an earlier service's %s fails, and names that service",
  { timeout: 600_000 },
  async (id, what, reason) => {
    const exercise = await catalogue.load(id);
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
