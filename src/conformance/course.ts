import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { startWorld } from '../lab/worlds/worlds';
import { writeFile } from '../machine/files';
import { Simulation } from '../simulation/simulation';
import type { World } from '../world/world';
import { ALTERNATIVES, AMENDED, type ChapterStart, chapters } from './course-chapters';
import { checkFor, checkInShell, LIMIT_MS, PAUSE_MS, withOwnDisk } from './course-checks';
import { type CourseCommand, originOf } from './course-expectations';
import type { ConformanceOptions, ConformanceResult, Failure } from './recording';

/** After these commands a reader waits until the cluster shows the result. */
const AWAITED = /^reboot$|fence_scsi|^pcs (stonith fence|cluster (start node|start --all|node add)|resource create)/;

/**
 * Types every command of the course in its place and checks exit status and output. Later commands see the correct form of every
 * earlier one, so that a mistake on a slide does not cascade.
 */
export async function runCourseConformance(
  data: string,
  { filter = '', aids = true }: ConformanceOptions = {},
): Promise<ConformanceResult> {
  const { commands } = parse(readFileSync(join(data, 'commands.yaml'), 'utf8')) as { commands: CourseCommand[] };
  const isCounted = ({ chapter, id }: CourseCommand) => `${chapter.slug} ${id}`.includes(filter);
  const failures: Failure[] = [];
  const origins = { recorded: 0, source: 0, knowledge: 0 };
  let total = 0;
  for (const { start, sequence } of sequences(commands)) {
    const needed = sequence.slice(0, sequence.findLastIndex(isCounted) + 1);
    if (needed.length === 0) continue;
    let world = await prepare(start);
    for (const command of needed) {
      const played = await play(world, command, aids);
      world = played.world;
      if (!isCounted(command)) continue;
      total++;
      origins[originOf(command)]++;
      if (played.problem !== null)
        failures.push({ id: command.id, detail: `${command.run_on[0]}# ${command.run}\n${played.problem}` });
    }
  }
  process.stderr.write(
    `expectations: ${origins.recorded} recorded, ${origins.source} read in the tools' source, ${origins.knowledge} written from knowledge\n`,
  );
  return { area: 'course', passed: total - failures.length, total, failures };
}

/** The commands, grouped into runs of chapters that continue in one world. */
function sequences(commands: readonly CourseCommand[]): { start: ChapterStart; sequence: CourseCommand[] }[] {
  const all: { start: ChapterStart; sequence: CourseCommand[] }[] = [];
  for (const [slug, start] of chapters) {
    if (start) all.push({ start, sequence: [] });
    all.at(-1)?.sequence.push(...commands.filter(({ chapter }) => chapter.slug === slug).map(inPowerShell));
  }
  return all;
}

/** Commands for a Hyper-V host are typed at the hypervisor's PowerShell prompt. */
function inPowerShell(command: CourseCommand): CourseCommand {
  return command.run_on[0] === 'hyper-v host'
    ? { ...command, run_on: ['host'], run: `pwsh <<'END'\n${command.run}\nEND` }
    : command;
}

async function prepare(start: ChapterStart): Promise<World> {
  const simulation = new Simulation(await startWorld(start.world, 1));
  for (const [machine, command] of start.before) {
    const result = await simulation.command(machine, command, { limit: LIMIT_MS });
    if (result.status !== 0) throw new Error(`${command}: ${result.stderr}`);
  }
  return simulation.world;
}

/** Checks a command in a fork, and returns the world in which the course continues. */
async function play(world: World, command: CourseCommand, aids: boolean) {
  const undo = aids ? ALTERNATIVES[command.id] : undefined;
  const amend = aids ? AMENDED[command.id] : undefined;
  const fork = Simulation.ofFork(world);
  if (undo) for (const machine of command.run_on) await fork.command(machine, undo);
  const check = checkFor(command);
  const problem = await check(fork, command);
  // Most commands are correct as printed, so the fork already holds their effect.
  const isTyped = check === checkInShell && correctForm(command) === command.run && !AWAITED.test(command.run);
  const reusable = isTyped && !undo && !amend && !command.edit;
  return { problem, world: reusable ? fork.world : await typeCorrectly(world, command, amend) };
}

function correctForm({ expect, run, hint }: CourseCommand): string | undefined {
  return expect === 'ok' || expect === 'output-only' ? run : hint;
}

/** Types the correct form of a command, or makes the edit that a reader makes in an editor. */
async function typeCorrectly(world: World, command: CourseCommand, amend?: (typeof AMENDED)[string]): Promise<World> {
  const simulation = Simulation.ofFork(world);
  const { edit } = command;
  const correct = correctForm(command);
  for (const machine of command.run_on) {
    if (!simulation.world.machines[machine]) continue;
    if (edit) {
      simulation.runtime.transact((draft) => applyEdit(draft, machine, edit));
      continue;
    }
    if (correct !== undefined && !correct.startsWith('('))
      for (const [node, line] of amend?.(correct) ?? [[machine, correct]])
        await simulation.command(node, withOwnDisk(world, line), { limit: LIMIT_MS });
    if (AWAITED.test(correct ?? '')) await simulation.runtime.run(simulation.world.now + PAUSE_MS);
  }
  return simulation.world;
}

function applyEdit(world: World, name: string, edit: NonNullable<CourseCommand['edit']>): void {
  const machine = world.machines[name];
  if (!machine) return;
  const time = world.epoch + world.now;
  const settings = Object.entries(edit.set ?? {}).map((pair) => pair.join(' = '));
  writeFile(machine, edit.file, edit.content ?? `${edit.by ?? settings.join('\n')}\n`, {
    time,
    makeParents: true,
    append: edit.content === undefined,
  });
}
