import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { labCatalogue } from '../../../../src/cli/labs';
import { COURSE_ERRATA } from '../../../../src/course/errata/course-errata';
import { grade } from '../../../../src/lab/grading/goals';
import { aftermath, play } from '../../../../src/lab/prover/play';
import { startWorld } from '../../../../src/lab/worlds/worlds';
import { Simulation } from '../../../../src/simulation/simulation';
import type { World } from '../../../../src/world/world';
import { Reader, stepsOf } from './reader';
import { DETOURS, OTHER_CAUSES, type Situation } from './situations';

const TIMEOUT = 900_000;

/** The world at the start of each section of slides.sh, and at its `end`. */
const worlds = new Map<string, World>();
let deck: Reader;

beforeAll(async () => {
  deck = new Reader(Simulation.ofFork(await startWorld('empty', 1)));
  const sections = readFileSync('test/integration/course/deck/slides.sh', 'utf8').split(/^(?=# [a-z0-9-]+$)/m);
  for (const section of sections) {
    worlds.set(section.slice(2, section.indexOf('\n')), deck.simulation.world);
    for (const step of stepsOf(section)) await deck.follow(step);
  }
  worlds.set('end', deck.simulation.world);
}, TIMEOUT);

async function readerAt(start: string, script = ''): Promise<Reader> {
  const reader = new Reader(Simulation.ofFork(worlds.get(start) ?? (await startWorld(start, 1))));
  for (const step of stepsOf(script)) await reader.follow(step);
  return reader;
}

test('each command succeeds, or raises an erratum whose correction succeeds', () => {
  expect(deck.problems).toEqual([]);
});

test('every erratum is raised by the slides or by a detour', () => {
  const raised = new Set([...deck.raised, ...DETOURS.flatMap(({ raises }) => raises)]);
  expect(COURSE_ERRATA.map(({ id }) => id).filter((id) => !raised.has(id))).toEqual([]);
});

test('the services of the slides work at the end', { timeout: TIMEOUT }, async () => {
  const simulation = Simulation.ofFork(deck.simulation.world);
  const output = async (machine: string, command: string) => (await simulation.command(machine, command)).stdout;
  const status = await output('node1', 'pcs status');
  expect(status).toMatch(/Online: \[ node1\S+ node2\S+ node3\S+ node4\S+ \]/);
  expect(status).not.toMatch(/Stopped|FAILED|Failed/);
  expect(await output('host', 'curl -s http://192.168.90.210/')).toContain('Pacemaker World');
  expect(await output('node1', 'showmount -e 192.168.90.250')).toContain('/nfs_share02');
  await output('node1', 'echo shared > /gfs2-share/note');
  expect(await output('node3', 'cat /gfs2-share/note')).toBe('shared\n');
});

test.each(DETOURS)('a detour raises $raises', { timeout: TIMEOUT }, async ({ start, script, raises, endsWithout }) => {
  const reader = await readerAt(start, script);
  expect(reader.problems).toEqual([]);
  expect(reader.raised).toEqual(raises);
  if (endsWithout) expect(reader.screen).not.toMatch(endsWithout);
});

test.each(OTHER_CAUSES)('no erratum explains $cause', { timeout: TIMEOUT }, async ({ start, script }: Situation) => {
  const reader = await readerAt(start, script);
  expect(reader.raised).toEqual([]);
  // Otherwise there would have been nothing to explain.
  expect(reader.problems.length > 0 || /Stopped|DISABLED/.test(reader.screen)).toBe(true);
});

/** The last exercise starts over with a new cluster and an empty disk. */
const CLEAR = `
node3# umount -f /mnt/test_nfs
node1# pcs cluster stop --all && pcs cluster destroy --all --force
node1# sg_persist -o -I -S 1 /dev/sdb; sg_persist -o -C -K 1 /dev/sdb; wipefs -af /dev/sdb1 /dev/sdb
node1-3# rm -f /etc/lvm/devices/system.devices; sed -i 's/^.*use_lvmlockd = .*/use_lvmlockd = 0/' /etc/lvm/lvm.conf
node1-3# reboot
node1# dnf -y install sshpass
`;

test('the last exercise can be solved on the same machines', { timeout: TIMEOUT }, async () => {
  const reader = await readerAt('end', CLEAR);
  expect(reader.problems).toEqual([]);
  const lab = await labCatalogue().lab('wordpress');
  const steps = [lab.before, lab.solutions[0]].flatMap((script) => script?.steps ?? []);
  const start = { ...reader.simulation.world, lab: { id: lab.id, reached: {} } };
  const end = (await play(lab, start, steps)).at(-1) as World;
  const verdicts = await grade(lab, await aftermath(end));
  expect(verdicts.length).toBeGreaterThan(0);
  expect(verdicts.filter(({ verdict }) => verdict !== 'met')).toEqual([]);
});
