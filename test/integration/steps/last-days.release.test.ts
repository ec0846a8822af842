import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import type { Lab } from '../../../src/lab/format/model';
import { grade, unmetRequiredGoals } from '../../../src/lab/grading/goals';
import { settle } from '../../../src/lab/grading/settle';
import { aftermath, failedTrial, play } from '../../../src/lab/prover/play';
import { entered, obstaclesToBegin } from '../../../src/lab/steps/enter';
import { expandRanges, parseScript } from '../../../src/simulation/scripts/script';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';
import { Reader, stepsOf } from '../course/deck/reader';

/** A machine that boots from vda has its first iSCSI disk at sda. */
const withVirtioDisks = (script: string) =>
  script
    .replaceAll('bus=scsi', 'bus=virtio')
    .replace(/(?<=\/dev\/sd)[b-z]/g, (letter) => String.fromCharCode(letter.charCodeAt(0) - 1));

/** The MySQL slides are typed as they are, so they must find these names by themselves. */
const withOwnNames = (script: string) =>
  script
    .replace('ha_cluster_lab', 'mine')
    .replaceAll('iscsi-shooter', 'shooter')
    .replace('create website', 'create www');

/** This student skips the LVM exercise, and gives its disk to the second web site instead of adding one. */
const SKIPPED = 'whole-course--lvm';
const HABITS: Readonly<Record<string, (solution: string) => string>> = {
  'whole-course--apache': (solution) =>
    solution.replace(/^.*(targetcli|update-scsi-devices).*\n/gm, '').replaceAll('/dev/sdf', '/dev/sdc'),
  'whole-course--mysql--slides': (solution) => solution.replaceAll('/dev/sdg', '/dev/sdf'),
};

/** In a terminal, a command may stop at a question that a script is never asked. */
async function typeSlides(start: World, script: string): Promise<World> {
  const reader = new Reader(Simulation.ofFork(start));
  for (const step of stepsOf(script)) await reader.follow(step);

  expect([...reader.problems, ...reader.raised]).toEqual([]);
  return reader.simulation.world;
}

const playScript = async (lab: Lab, start: World, script: string) =>
  (await play(lab, start, expandRanges(parseScript(script)))).at(-1) as World;

test('a student with other disks and names goes from LVM to WordPress', { timeout: 1_800_000 }, async () => {
  const catalogue = labCatalogue();
  const parts = catalogue.parts.filter(({ of, id }) => of === 'whole-course' && id !== SKIPPED);
  const first = parts.findIndex(({ step }) => step === 'lvm');
  let world: World | undefined;

  for (const [at, { id, kind }] of parts.entries()) {
    const loaded = await catalogue.load(id);
    const { lab } = loaded;
    const start: World = world ? entered(lab, world, 1) : await loaded.start(1);
    const solution = lab.files['solution.sh'] as string;
    const own = withVirtioDisks(HABITS[id]?.(solution) ?? solution);
    const script = id === 'whole-course--mysql--slides' ? own : withOwnNames(own);

    const isTyped = at >= first && kind === 'slides';
    world = await aftermath(await (isTyped ? typeSlides(start, script) : playScript(lab, start, script)));
    if (at < first) continue;

    world = await settle(lab, world);
    expect(await obstaclesToBegin(lab, start), id).toEqual([]);
    expect(unmetRequiredGoals(lab, await grade(lab, world)), id).toEqual([]);
    expect(await failedTrial(lab, world), id).toBeUndefined();
  }
});
