// Students who meet a goal with what a demonstration or an earlier step made, and the reasons that they are given.
import { describe, expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import type { Lab } from '../../../src/lab/format/model';
import { runExam } from '../../../src/lab/grading/exam';
import { grade } from '../../../src/lab/grading/goals';
import { aftermath, play } from '../../../src/lab/prover/play';
import { entered, obstaclesToLeave } from '../../../src/lab/steps/enter';
import { expandRanges, parseScript } from '../../../src/simulation/scripts/script';
import type { World } from '../../../src/world/world';

const course = labCatalogue();
const SLOW = { timeout: 600_000 };

const typed = async (lab: Lab, start: World, script: string) =>
  (await play(lab, start, expandRanges(parseScript(script)))).at(-1) ?? start;

const solutionOf = (lab: Lab) => lab.files['solution.sh'] as string;

async function checkpoint(part: string) {
  const loaded = await course.load(`whole-course-2025--${part}`);
  return { lab: loaded.lab, start: await loaded.start(1) };
}

/** Each goal's reason, or `met`. */
async function reasonsOf(lab: Lab, start: World, script: string) {
  const verdicts = await grade(lab, await aftermath(await typed(lab, start, script)));
  return Object.fromEntries(verdicts.map(({ goal, verdict, reason }) => [goal, verdict === 'met' ? 'met' : reason.en]));
}

async function demonstrated(step: string, heading: string) {
  const { lab: slides, start } = await checkpoint(`${step}--slides`);
  const [demonstration = ''] = solutionOf(slides).split(heading);
  const exercise = await course.lab(`whole-course-2025--${step}`);
  return { slides, exercise, shown: await typed(slides, start, demonstration) };
}

const rollBack = (nodes: string, snapshot: string) => `node1# pcs cluster stop --all
host# for n in ${nodes}; do virsh snapshot-revert $n ${snapshot} --running; done
node1# pcs cluster start --all --wait
node1# crm_resource --wait
`;

const obstaclesIn = async (slides: Lab, exercise: Lab, world: World) =>
  (await obstaclesToLeave(slides, exercise, world)).map(({ reason }) => reason?.en).join();

test("the slides' GFS2 that node4 has kept earns nothing, and wiping its disk is enough", SLOW, async () => {
  const { slides, exercise, shown } = await demonstrated('gfs2', '# Roll back.');
  const partly = await typed(slides, shown, rollBack('node{1..3}', 'before-gfs2'));
  expect(await obstaclesIn(slides, exercise, partly)).toMatch(/vg_gfs2 is still on a shared disk, which node4 holds/);

  const withoutStorage = solutionOf(exercise)
    .replace(/vgcreate .*/, 'lvmdevices --adddev /dev/sdf')
    .replace(/^node1# (lvcreate|mkfs).*\n/gm, '');
  const old = expect.stringMatching(/vg_gfs2 was made before this exercise/);
  expect(await reasonsOf(exercise, entered(exercise, partly, 1), withoutStorage)).toMatchObject({
    locking: 'met',
    volume: old,
    mounted: old,
  });

  const wiped = await typed(slides, partly, 'node1# wipefs -a /dev/sdf');
  expect(await obstaclesIn(slides, exercise, wiped)).toBe('');
  const honest = solutionOf(exercise).replace('lvcreate', 'lvcreate -y');
  expect(await reasonsOf(exercise, entered(exercise, wiped, 1), honest)).toMatchObject({
    volume: 'met',
    mounted: 'met',
  });
});

describe('mariadb', SLOW, () => {
  test("the slides' mirror earns nothing, whether it stays on a disk or comes back from a snapshot", async () => {
    const { slides, exercise, shown } = await demonstrated('mariadb', '# The service.');
    const partly = await typed(slides, shown, rollBack('node1 node2 node4', 'before-mariadb'));
    expect(await obstaclesIn(slides, exercise, partly)).toMatch(/node3 still has a mirror up/);

    const hide = 'host# for n in node{1..4}; do virsh snapshot-create-as $n demo; done\n';
    const hidden = await typed(slides, shown, hide + rollBack('node{1..4}', 'before-mariadb'));
    const back = 'host# for n in node{1..4}; do virsh snapshot-revert $n demo --running; done; sleep 60';
    const { mirror } = await reasonsOf(exercise, entered(exercise, hidden, 1), back);
    expect(mirror).toMatch(/The mirror resource2 was made before/);
  });

  test("an earlier service's volume and address meet no goal, and the test doesn't blame its own constraint", async () => {
    const { lab, start } = await checkpoint('mariadb');
    const world = await typed(
      lab,
      start,
      `node1-3# dnf -y install mariadb-server
node1# pcs resource create db_fs Filesystem device=/dev/vg_ha_lvm/lv_ha_lvm directory=/var/lib/mysql fstype=xfs --group tomcat_group --wait
node1-3# chown mysql:mysql /var/lib/mysql; restorecon -R /var/lib/mysql
node1# pcs resource create db systemd:mariadb --group tomcat_group --wait
node1# pcs constraint order ha_lvm_group then tomcat_group`,
    );

    const { volume, service } = await reasonsOf(lab, world, '');
    expect(volume).toMatch(/file system on \/var\/lib\/mysql was made before/);
    expect(service).toMatch(/192\.168\.90\.220 belongs to the earlier service tomcat_group/);

    const { passed, faults } = await runExam({ ...lab, goals: [] }, world);
    const told = JSON.stringify(faults, (key, value) => (key === 'moments' ? undefined : value));
    expect(passed).toBe(false);
    expect(faults).not.toEqual([]);
    expect(told).not.toContain('stress-test');
  });

  test("a second resource with Tomcat's address is named as a conflict", async () => {
    const { lab, start } = await checkpoint('mariadb');
    const second = 'node1# pcs resource create db_ip IPaddr2 ip=192.168.90.220 --force --wait';
    const { review, earlier } = await reasonsOf(lab, start, second);

    expect(review).toMatch(/^Address conflict: tomcat_vip, db_ip run with the same address/);
    expect(earlier).toMatch(/^tomcat_group worked .* Address conflict/);
  });
});

test("a virtual IP with the target's address is named as a conflict", SLOW, async () => {
  const { lab, start } = await checkpoint('gfs2');
  const taken = 'node1# pcs resource update nfs_vip ip=192.168.90.140; sleep 30';
  const reasons = await reasonsOf(lab, start, `${solutionOf(lab)}\n${taken}`);

  expect(reasons.review).toMatch(/^Address conflict: .* node4's own address/);
  expect(reasons.earlier).toMatch(/node4's own address/);
  expect(Object.values(reasons).join()).not.toMatch(/firewall|There is no shared volume group|gone from the disk/);
});

test("a volume group that a node's devices file hides is not called missing", SLOW, async () => {
  const { lab, start } = await checkpoint('lvm');
  expect((await reasonsOf(lab, start, 'node2# true')).volume).toMatch(/node3 finds no volume group/);
  expect((await reasonsOf(lab, start, 'node2# vgcreate ha_lvm_vg_sdc /dev/sdc')).volume).toBe(
    "ha_lvm_vg_sdc is on the shared disk, but LVM on node3 doesn't see it. /dev/sdc is not in the LVM devices file of node3.",
  );
});
