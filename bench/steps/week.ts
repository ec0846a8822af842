/** The work file of a student who has followed `whole-course` for a week, and has just solved the MySQL exercise. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { processorMs } from '../../src/cli/bench/figure';
import { labCatalogue } from '../../src/cli/labs';
import { ImportedLabs } from '../../src/engine/persistence/imported-labs';
import { collectWork } from '../../src/engine/portfolio/collect';
import { goOn } from '../../src/engine/steps/requests';
import type { Lab } from '../../src/lab/format/model';
import { grade, unmetRequiredGoals } from '../../src/lab/grading/goals';
import type { ScriptStep } from '../../src/simulation/scripts/script';
import { Typist } from './typist';

export const COURSE = 'whole-course';
export const PRESENT_STEP = `${COURSE}--mysql`;

const COMMANDS = 2_000;
const HOURS = 30;
/** The present step's share of the commands that aren't the solutions'. The others get equal shares. */
const PRESENT_SHARE = 0.2;
const PAUSE_MS = 60_000;

/** What a student types between the lines of a solution. One in six changes something, and so is an undo step. */
const DETOURS = [
  'pcs status',
  'ip -br address',
  'journalctl -n 20 --no-pager',
  'pcs resource config',
  'lsblk',
  'date >> ~/notes.txt',
  'systemctl status pacemaker --no-pager',
  'pcs constraint',
  'pcs stauts',
  'cat /etc/hosts',
  'corosync-quorumtool',
  'cat /etc/hosts > ~/hosts.bak',
];

const solutionOf = ({ solutions }: Lab): readonly ScriptStep[] => solutions[0]?.steps ?? [];

async function partsOfWeek(): Promise<Lab[]> {
  const course = labCatalogue();
  const ids = course.parts.filter(({ of }) => of === COURSE).map(({ id }) => id);
  return Promise.all(ids.slice(0, ids.indexOf(PRESENT_STEP) + 1).map((id) => course.lab(id)));
}

/** The detours are spread among the solution's lines, and the time that is left until `endsAt` among all. */
async function workThrough(typist: Typist, lab: Lab, detours: number, endsAt: number): Promise<void> {
  const { engine } = typist;
  const solution = solutionOf(lab);
  let left = solution.length + detours;
  let made = 0;
  const type = async (machine: string, line: string) => {
    await typist.wait(Math.max(0, (endsAt - engine.world.now) / left--));
    await typist.type(machine, line);
  };

  for (const [at, { machine, command }] of solution.entries()) {
    while (made < (detours * (at + 1)) / solution.length)
      await type(machine, DETOURS[made++ % DETOURS.length] as string);
    await type(machine, command);
    await typist.latch(lab);
  }
  await typist.wait(PAUSE_MS);
  await typist.latch(lab);

  const [unmet] = unmetRequiredGoals(lab, await grade(lab, engine.world));
  if (unmet) throw new Error(`${lab.id}: ${unmet.goal} is open. ${unmet.reason?.en}`);
}

async function liveWeek(parts: readonly Lab[]): Promise<Uint8Array> {
  const typist = new Typist();
  const { engine, store, stage } = typist;
  const detours = COMMANDS - parts.flatMap(solutionOf).length;
  const detoursEach = Math.floor((detours * (1 - PRESENT_SHARE)) / (parts.length - 1));

  await typist.open(parts[0]?.id ?? '');
  const beganAt = engine.world.now;
  let typed = 0;
  for (const [at, lab] of parts.entries()) {
    const [obstacle] = at === 0 ? [] : await goOn(engine, lab.id);
    if (obstacle) throw new Error(`${lab.id} can't begin: ${obstacle.goal.en}`);

    const own = lab.id === PRESENT_STEP ? detours - at * detoursEach : detoursEach;
    typed += solutionOf(lab).length + own;
    await workThrough(typist, lab, own, beganAt + (HOURS * 3_600_000 * typed) / COMMANDS);
    console.log(`${lab.id}: ${typed} commands, ${((engine.world.now - beganAt) / 3_600_000).toFixed(1)} hours`);
  }

  let file: Uint8Array = new Uint8Array();
  const pack = async (what: string, isGraded: boolean) => {
    const labs = new ImportedLabs(engine, store);
    const ms = await processorMs(async () => {
      file = (await collectWork(labs, stage.factory, { name: 'Student' }, null, isGraded)).bytes;
    });
    console.log(`${what}: ${Math.round(ms)} ms of processor time, ${Math.round(file.length / 1000)} kB`);
  };

  await pack('packing for a class server', false);
  await pack('saving all work, with the tests that this student has never run', true);
  await pack('saving it again', true);
  return file;
}

/** Gives the file's path. It is made again when the week's commands have changed. */
export async function weekFile(): Promise<string> {
  const parts = await partsOfWeek();
  const hash = createHash('sha1').update(JSON.stringify(parts.map(solutionOf)));
  for (const source of ['week', 'typist']) hash.update(readFileSync(`bench/steps/${source}.ts`));

  const path = `node_modules/.cache/quorate-week/${hash.digest('hex').slice(0, 8)}.zip`;
  if (existsSync(path)) return path;

  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, await liveWeek(parts));
  return path;
}
