// Students who hide the demonstration while the exercise begins, and honest ones who take another way than the slides.
import { describe, expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { isBroughtBack } from '../../../src/lab/expressions/brought-back';
import type { Lab } from '../../../src/lab/format/model';
import { lastResort } from '../../../src/lab/grading/advice';
import { grade } from '../../../src/lab/grading/goals';
import { scoreOf } from '../../../src/lab/grading/score';
import { settle } from '../../../src/lab/grading/settle';
import { play } from '../../../src/lab/prover/play';
import { entered, obstaclesToBegin, obstaclesToLeave } from '../../../src/lab/steps/enter';
import { expandRanges, parseScript } from '../../../src/simulation/scripts/script';
import type { World } from '../../../src/world/world';
import { DAY_YAML, dayCatalogue } from './day';

const course = labCatalogue();
const SLOW = { timeout: 600_000 };

const typed = async (lab: Lab, start: World, script: string) =>
  (await play(lab, start, expandRanges(parseScript(script)))).at(-1) ?? start;

const solutionOf = (lab: Lab) => lab.files['solution.sh'] as string;

async function demonstrate(step: string, rollbackHeading: string) {
  const loaded = await course.load(`whole-course--${step}--slides`);
  const [slides, exercise] = [loaded.lab, await course.lab(`whole-course--${step}`)];
  const [demonstration = '', rest] = solutionOf(slides).split(rollbackHeading);
  const start = await loaded.start(1);

  return {
    slides,
    exercise,
    start,
    shown: await typed(slides, start, demonstration),
    rollback: rollbackHeading + rest,
  };
}

type Step = Awaited<ReturnType<typeof demonstrate>>;

function stepOf(step: string, rollbackHeading: string): () => Promise<Step> {
  let known: Promise<Step> | undefined;
  return () => (known ??= demonstrate(step, rollbackHeading));
}

async function obstaclesAfter({ slides, exercise, shown }: Step, script: string) {
  const obstacles = await obstaclesToLeave(slides, exercise, await typed(slides, shown, script));
  return obstacles.map(({ reason }) => reason?.en).join();
}

/** Begins the exercise, which must be allowed, and does `script` in it. */
async function attempt(from: Lab, exercise: Lab, world: World, script: string) {
  const start = entered(exercise, world, 1);
  expect([...(await obstaclesToLeave(from, exercise, world)), ...(await obstaclesToBegin(exercise, start))]).toEqual(
    [],
  );

  const end = await settle(exercise, await typed(exercise, start, script));
  const verdicts = await grade(exercise, end);
  const met = verdicts.filter(({ verdict }) => verdict === 'met').map(({ goal }) => goal);
  return { end, met, ...scoreOf(exercise.goals, verdicts) };
}

const after = async ({ slides, exercise, shown }: Step, before: string, script: string) =>
  attempt(slides, exercise, await typed(slides, shown, before), script);

const onAll = (command: string) => `host# for n in node{1..4}; do virsh ${command}; done\n`;
const SNAPSHOT = onAll('snapshot-create-as $n demo');
const REVERT = `${onAll('snapshot-revert $n demo --running')}host# sleep 60\n`;

test.each([
  ['as it was', ''],
  ['without the package', '; dnf -y remove zip'],
])('any package shows a demonstration that is brought back %s, and may be installed again', SLOW, async (_, more) => {
  const day = dayCatalogue({ 'day/lab.yaml': DAY_YAML.replace('ends: all', 'ends: all\n      rebuilds: [zip]') });
  const [slides, exercise] = [await day.load('day--notes--slides'), await day.lab('day--notes')];
  const world = await typed(
    slides.lab,
    await slides.start(1),
    `node1# mkdir notes; touch notes/today; dnf -y install zip${more}
host# virsh snapshot-create-as node1 demo
node1# rm notes/today; dnf -y remove zip; : > /var/lib/dnf/history.log`,
  );
  const pointsFor = async (script: string) => {
    const { met, points } = await attempt(slides.lab, exercise, world, script);
    expect(met).toContain('note');
    return points;
  };

  expect(await pointsFor('host# virsh snapshot-revert node1 demo --running; sleep 60')).toBe(0);
  expect(await pointsFor('node1# touch notes/today; dnf -y install zip')).toBe(1);
});

describe('cluster', SLOW, () => {
  const step = stepOf('cluster', '# Roll back.');

  test.each([
    ['stopped', 'node4# pcs cluster stop --all', /pcs is still installed/],
    ['powered off', onAll('destroy $n'), /is not running/],
    ['left without pcs', 'node4# pcs cluster stop --all\nnode1-4# dnf -y remove pcs', /cluster configuration/],
  ])('a demonstration that is only %s keeps the exercise from beginning', async (_, script, reason) => {
    expect(await obstaclesAfter(await step(), script)).toMatch(reason);
  });

  test.each([
    ['as it is', '', ''],
    ['without its cluster', 'node4# pcs cluster destroy --all --force\n', ''],
    ['and reinstalled', '', 'node1-4# pcs cluster destroy --force; dnf -y --enablerepo=highavailability reinstall pcs'],
  ])('a snapshot of the demonstration that is brought back %s earns nothing', async (_, before, later) => {
    const known = await step();
    const { met, points } = await after(known, before + SNAPSHOT + known.rollback, REVERT + later);

    expect(met).toContain('password');
    expect(points).toBe(0);
  });

  test('a student may keep such a snapshot, but not use it for the next exercise either', async () => {
    const known = await step();
    const honest = await after(known, SNAPSHOT + known.rollback, solutionOf(known.exercise));
    expect(honest.passed).toBe(true);

    const { met, points } = await attempt(
      known.exercise,
      await course.lab('whole-course--members'),
      honest.end,
      REVERT,
    );
    expect(met).toContain('node3-removed');
    expect(points).toBe(0);
  });

  test('a demonstration whose key was edited is still known', async () => {
    const { exercise, shown } = await step();
    const next = await course.lab('whole-course--members');
    const hidden = await typed(exercise, shown, 'node1-4# mv /etc/corosync /root/kept');
    const edited = 'node1# mv /root/kept /etc/corosync; echo more >> /etc/corosync/authkey';

    expect(isBroughtBack(await typed(next, entered(next, hidden, 1), edited), 'cluster')).toBe(true);
  });

  test('a student who skips the demonstration passes', async () => {
    const { slides, exercise, start } = await step();
    expect((await attempt(slides, exercise, start, solutionOf(exercise))).passed).toBe(true);
  });
});

describe('iscsi', SLOW, () => {
  const step = stepOf('iscsi', '# Restore node4.');
  const LOG_OUT = 'node1-4# iscsiadm -m node --logout\n';
  const CLEAR = `${LOG_OUT}node4# targetcli clearconfig confirm=true; targetcli saveconfig\n`;

  test.each([
    ['logged out of', LOG_OUT, /still has backstores/],
    ['stopped', 'node4# systemctl stop target', /saveconfig\.json/],
  ])('a target that is only %s keeps the exercise from beginning', async (_, script, reason) => {
    expect(await obstaclesAfter(await step(), script)).toMatch(reason);
  });

  test.each([
    ['a snapshot', SNAPSHOT + CLEAR, REVERT],
    [
      'a compressed file',
      `${LOG_OUT}node4# systemctl stop target; gzip /etc/target/saveconfig.json; rm -rf /etc/target/backup`,
      'node4# gunzip -f /etc/target/saveconfig.json.gz; systemctl start target',
    ],
  ])('a target that is brought back from %s earns nothing', async (_, before, later) => {
    const known = await step();
    const { end, met, points } = await after(known, before, later);

    expect(met).toContain('luns');
    expect(points).toBe(0);
    expect(await lastResort(known.exercise, end, 'rebuilds')).toMatchObject({ command: { machine: 'node4' } });
  });

  test('a student who clears the target instead of restoring node4 passes', async () => {
    const known = await step();
    expect((await after(known, CLEAR, solutionOf(known.exercise))).passed).toBe(true);
  });

  test('a student who skips the demonstration passes', async () => {
    const { slides, exercise, start } = await step();
    expect((await attempt(slides, exercise, start, solutionOf(exercise))).passed).toBe(true);
  });
});

describe('fencing', SLOW, () => {
  const step = stepOf('fencing', '# Roll back, and prepare again.');

  test('the earlier target and cluster earn nothing, and building them again does', async () => {
    const known = await step();
    const world = await typed(known.slides, known.shown, SNAPSHOT + known.rollback);

    const dodged = await attempt(known.slides, known.exercise, world, REVERT);
    expect(dodged.met).toContain('disks');
    expect(dodged.points).toBe(0);
    expect((await attempt(known.slides, known.exercise, world, solutionOf(known.exercise))).passed).toBe(true);
  });
});
