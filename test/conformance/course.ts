import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { parse } from 'yaml';
import { startWorld } from '../../src/lab/worlds/worlds';
import { writeFile } from '../../src/machine/files';
import { browse } from '../../src/programs/network/browser/browse';
import { TerminalSession } from '../../src/shell/terminal';
import { Simulation } from '../../src/simulation/simulation';
import type { World } from '../../src/world/world';
import { ALTERNATIVES, AMENDED, type ChapterStart, chapters } from './course-chapters';
import type { ConformanceResult } from './recording';

/** An entry of the course's `commands.yaml`. */
interface CourseCommand {
  id: string;
  chapter: { slug: string };
  run_on: string[];
  run: string;
  expect: 'ok' | 'error' | 'warning' | 'output-only' | 'interactive';
  message?: string;
  hint?: string;
  edit?: { file: string; replace?: string; by?: string; content?: string; set?: Record<string, string> };
}

const LIMIT_MS = 3_600_000;

/** After these a reader waits until the cluster shows the result. */
const AWAITED = /^reboot$|fence_scsi|^pcs (stonith fence|cluster start node|resource create)/;
const PAUSE_MS = 90_000;

/** Where the course prints the WWN of its own fence disk, a reader types that of the last LUN. */
function withOwnDisk(world: World, line: string): string {
  return line.replace(/6001405\w{25}/, (printed) => world.machines.node1?.devices?.sdd?.drive?.wwn ?? printed);
}

/**
 * Types every command of the course where the course has it, and compares with what `commands.yaml`
 * expects there: the exit status, and each line of the message. What follows sees the correct form of every line before.
 */
export async function runCourseConformance(
  data: string,
  options: { filter?: string } = {},
): Promise<ConformanceResult> {
  const { commands } = parse(readFileSync(join(data, 'commands.yaml'), 'utf8')) as { commands: CourseCommand[] };
  const failures: { id: string; detail: string }[] = [];
  let total = 0;
  let world = await startWorld('bare', 1);
  for (const [slug, start] of chapters) {
    if (start) world = await begin(start);
    for (const command of commands.filter((each) => each.chapter.slug === slug).map(inPowerShell)) {
      if (options.filter !== undefined && !`${slug} ${command.id}`.includes(options.filter)) {
        world = await typeCorrectly(world, command);
        continue;
      }
      total++;
      const problem = await judgeOf(command)(world, command);
      if (problem !== null)
        failures.push({ id: command.id, detail: `${command.run_on[0]}# ${command.run}\n${problem}` });
      world = await typeCorrectly(world, command);
    }
  }
  return { area: 'course', passed: total - failures.length, total, failures };
}

/** The lines for a Hyper-V host are typed at the hypervisor's PowerShell prompt. */
function inPowerShell(command: CourseCommand): CourseCommand {
  return command.run_on[0] === 'hyper-v host'
    ? { ...command, run_on: ['host'], run: `pwsh <<'END'\n${command.run}\nEND` }
    : command;
}

/** In a message, a question with the reader's answer behind it. */
const ANSWERED = /^(.*(?:\]|:)) y$/m;
const EDITOR = /\b(?:vi|nano) (\S+)$/;

const needsTerminal = ({ expect, run, message = '' }: CourseCommand) =>
  expect === 'interactive' || EDITOR.test(run) || ANSWERED.test(message);

function judgeOf(command: CourseCommand): typeof judge {
  if (command.run_on[0] === 'workstation') return judgeInBrowser;
  return needsTerminal(command) ? judgeOnTerminal : judge;
}

/** An address, opened from node4: a warning of the certificate, then a page that the message describes as `title: words`. */
async function judgeInBrowser(world: World, { run, message = '' }: CourseCommand): Promise<string | null> {
  const { processes, runtime } = Simulation.ofFork(world);
  for (const [trust, wanted] of [
    [false, 'self-signed'],
    [true, message],
  ] as const) {
    const { outcome } = browse(processes, { machine: 'node4', url: run, trust });
    await runtime.run(runtime.world.now + PAUSE_MS);
    const shown = JSON.stringify(await outcome);
    const missing = wanted.split(': ').find((words) => !shown.toLowerCase().includes(words.toLowerCase()));
    if (missing) return `no "${missing}" in\n${shown}`;
  }
  return null;
}

async function begin(start: ChapterStart): Promise<World> {
  const simulation = new Simulation(await startWorld(start.world, 1));
  for (const [machine, command] of start.before) {
    const result = await simulation.command(machine, command, { limit: LIMIT_MS });
    if (result.status !== 0) throw new Error(`${command}: ${result.stderr}`);
  }
  return simulation.world;
}

async function judge(world: World, command: CourseCommand): Promise<string | null> {
  const simulation = Simulation.ofFork(world);
  for (const machine of command.run_on) {
    const undoing = ALTERNATIVES[command.id];
    if (undoing) await simulation.command(machine, undoing);
    const result = await simulation.command(machine, withOwnDisk(world, command.run), { limit: LIMIT_MS });
    // A shell that isn't interactive says which line it was.
    const output = (result.stdout + result.stderr).replace(/^bash: (?:-c: )?line \d+: /gm, 'bash: ');
    // `reboot` ends the session that it was typed in: it has worked if the machine goes down.
    const failed =
      command.run === 'reboot' ? simulation.world.machines[machine]?.shutdown !== 'reboot' : result.status !== 0;
    // A pipe into grep that finds nothing is no error of the course's.
    const wantsFailure = command.expect === 'error';
    if (command.expect !== 'output-only' && failed !== wantsFailure) {
      return `on ${machine}: status ${result.status}, but it should ${wantsFailure ? 'fail' : 'work'}\n${output}`;
    }
    const missing = messageLines(command.message ?? '').find((line) => !line.test(output));
    if (missing) return `on ${machine}: no line like ${missing.source} in\n${output}`;
  }
  return null;
}

/** What waits for the reader must show the message, or the file's name in an editor, and wait on unless it was answered. */
async function judgeOnTerminal(world: World, { run_on, run, message = '' }: CourseCommand): Promise<string | null> {
  const simulation = Simulation.ofFork(world);
  const question = ANSWERED.exec(message)?.[1];
  for (const machine of run_on) {
    let shown = '';
    const output = (text: string) => {
      shown += stripVTControlCharacters(text);
    };
    const terminal = new TerminalSession(simulation.processes, { machine, columns: 250, rows: 50, output });
    const type = async (keys: string) => {
      terminal.input(keys);
      await simulation.runtime.run(simulation.world.now + PAUSE_MS);
    };
    await type('');
    const prompt = shown.split('\n').at(-1) ?? '';
    await type(run);
    shown = '';
    await type('\r');
    if (shown.endsWith('[fingerprint])? ')) await type('yes\r');
    if (shown.endsWith(prompt)) return `on ${machine}: it doesn't wait\n${shown}`;
    if (question && shown.includes(question)) await type('y\r');
    terminal.close();
    const missing = messageLines(EDITOR.exec(run)?.[1] ?? message).find((line) => !line.test(shown));
    if (missing) return `on ${machine}: no line like ${missing.source} in\n${shown}`;
  }
  return null;
}

/** The lines of a message as patterns: `…` stands for anything, `<word>` for a value; remarks in brackets aren't output. */
function messageLines(message: string): RegExp[] {
  return message
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && line !== '…' && !line.startsWith('(') && !line.startsWith('…('))
    .map((line) => {
      const source = line
        .replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')
        .replace(/…(\\\(.*\\\))?/g, '.*')
        .replace(/<[^>]+>/g, '(?:\\S+|<[^>]+>)')
        // Whichever node answers first is asked to reload.
        .replace(/^\S+(?=: Corosync configuration reloaded)/, '\\S+')
        .replace(/\s+/g, '\\s+');
      return new RegExp(source);
    });
}

/** Types the correct form of a line for what follows, and makes the edits that a reader makes in an editor. */
async function typeCorrectly(world: World, command: CourseCommand): Promise<World> {
  const simulation = Simulation.ofFork(world);
  const { edit } = command;
  for (const machine of command.run_on) {
    if (!simulation.world.machines[machine]) continue;
    if (edit) {
      simulation.runtime.transact((draft) => applyEdit(draft, machine, edit));
      continue;
    }
    const correct = command.expect === 'ok' || command.expect === 'output-only' ? command.run : command.hint;
    if (correct !== undefined && !correct.startsWith('('))
      for (const [node, line] of AMENDED[command.id]?.(correct) ?? [[machine, correct]])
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
