/** Runs one command of the course and compares what it does with its expectation. Each check returns the difference, or null. */
import { stripVTControlCharacters } from 'node:util';
import { browse } from '../programs/network/browser/browse';
import { TerminalSession } from '../shell/terminal';
import type { Simulation } from '../simulation/simulation';
import type { World } from '../world/world';
import { type CourseCommand, expectationOf, linePatterns } from './course-expectations';

export const LIMIT_MS = 3_600_000;
/** How long a reader waits for the cluster or a terminal to react. */
export const PAUSE_MS = 90_000;

/** In a message, a question followed by the reader's answer. */
const ANSWERED = /^(.*(?:\]|:)) y$/m;
const EDITOR = /\b(?:vi|nano) (\S+)$/;

type Check = (simulation: Simulation, command: CourseCommand) => Promise<string | null>;

/** The course prints the WWN of its author's fence disk; a reader types that of the last LUN instead. */
export function withOwnDisk(world: World, line: string): string {
  return line.replace(/6001405\w{25}/, (printed) => world.machines.node1?.devices?.sdd?.drive?.wwn ?? printed);
}

export function checkFor({ expect, run, run_on, message = '' }: CourseCommand): Check {
  if (run_on[0] === 'workstation') return checkInBrowser;
  return expect === 'interactive' || EDITOR.test(run) || ANSWERED.test(message) ? checkOnTerminal : checkInShell;
}

/** Runs the command on each of its machines, also after a difference, and checks exit status and output. */
export const checkInShell: Check = async (simulation, command) => {
  const { status, lines } = expectationOf(command);
  let problem: string | null = null;
  for (const machine of command.run_on) {
    const result = await simulation.command(machine, withOwnDisk(simulation.world, command.run), { limit: LIMIT_MS });
    // A non-interactive shell adds the line number to its errors.
    const output = (result.stdout + result.stderr).replace(/^bash: (?:-c: )?line \d+: /gm, 'bash: ');
    // `reboot` ends its own session, so success means that the machine goes down.
    const rebooting = command.run === 'reboot' && simulation.world.machines[machine]?.shutdown === 'reboot';
    const got = rebooting ? 0 : result.status;
    const missing = lines.find((line) => !line.test(output));
    if (status === 'failure' ? got === 0 : got !== status)
      problem ??= `on ${machine}: status ${got}, expected ${status}\n${output}`;
    else if (missing) problem ??= `on ${machine}: no line like ${missing.source} in\n${output}`;
    else if (lines.length === 0 && output.trim() !== '')
      problem ??= `on ${machine}: expected no output, got\n${output}`;
  }
  return problem;
};

/** An interactive command must show its message (an editor, the file name) and keep running unless its question was answered. */
const checkOnTerminal: Check = async (simulation, { run_on, run, message = '' }) => {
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
    if (shown.endsWith(prompt)) return `on ${machine}: it does not wait for input\n${shown}`;
    if (question && shown.includes(question)) await type('y\r');
    terminal.close();
    const missing = linePatterns(EDITOR.exec(run)?.[1] ?? message).find((line) => !line.test(shown));
    if (missing) return `on ${machine}: no line like ${missing.source} in\n${shown}`;
  }
  return null;
};

/** A URL opened from node4 must give a certificate warning, then the page that the message describes as `title: words`. */
const checkInBrowser: Check = async ({ processes, runtime }, { run, message = '' }) => {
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
};
