import { entryOf } from '../../kernel/records';
import { bash } from '../../shell/bash/main';
import { quoteSingle } from '../../shell/bash/quote';
import { boundProcess } from '../../shell/bound';
import { type CommandResult, runProgram } from '../../shell/command';
import { accountCredentials, findAccount, loginEnvironment } from '../../shell/login';
import type { Program } from '../../shell/process';
import type { RunningProcess } from '../../shell/running';
import { DeviceTty, TerminalDevice } from '../../shell/tty';
import { Sandbox, STEP_LIMIT_MS } from '../../simulation/scripts/sandbox';
import type { World } from '../../world/world';
import { hasLastingChange } from './lasting-change';
import { asTyped, isCommand, type Line, withSetup } from './line';

/** Enough for some hundred lines. */
const TURNS = 300_000;
const UNREACHABLE = 255;
const KILLED = 137;

export interface Job {
  readonly machine: string;
  readonly command: string;
}

export interface LineResult extends CommandResult {
  /** The line's own processes changed something that lasts. */
  readonly hasEffect: boolean;
}

type Typed = Pick<Line, 'machine' | 'command' | 'keys'> & { readonly user?: string };

/** Runs lines on a copy of a world. Throws MistakeError if they do too much work, or a fault is impossible. */
export class LineSandbox extends Sandbox {
  #hasEffect = false;
  readonly #shells = new WeakSet<RunningProcess>();

  constructor(world: World) {
    super(world, { turns: TURNS });
    this.headless();
  }

  /** The lines' background jobs that are still running. Those of services and agents are left out. */
  get jobs(): Job[] {
    const isOfLine = (process: RunningProcess | null): boolean =>
      process !== null && (this.#shells.has(process) || isOfLine(process.parent));
    const running = [...this.processes.processes].filter(isOfLine);

    return [...Map.groupBy(running, ({ job }) => job)].flatMap(([job, [{ machineName }]]) =>
      job ? { machine: machineName, command: job.command } : [],
    );
  }

  async run(line: Line): Promise<LineResult> {
    const { via } = line;
    const typed = via
      ? {
          ...line,
          machine: via.machine,
          command: withSetup({ ...line, command: `${via.command} ${quoteSingle(asTyped(line))}` }),
        }
      : { ...line, command: withSetup(line) };
    this.#hasEffect = !isCommand(line);
    const result = await this.step(typed);
    return { ...result, hasEffect: this.#hasEffect };
  }

  override async type({ machine, command, user = 'root', keys }: Typed): Promise<CommandResult> {
    if (entryOf(this.world.machines, machine)?.power !== 'running')
      return { status: UNREACHABLE, stdout: '', stderr: `${machine} is not running\n` };
    const shell = this.#watchedShell(command);
    const argv = ['bash', '-c', command];
    if (keys) return this.#converse(shell, argv, { machine, user, keys });
    return runProgram(this.processes, shell, argv, { machine, user, limit: STEP_LIMIT_MS });
  }

  /** As at a prompt, the line gets a history entry. That tells its changes from those of the daemons. */
  #watchedShell(line: string): Program {
    const { runtime } = this;
    return (process) => {
      this.#shells.add(boundProcess(process).running);
      runtime.begin('command.typed', process.machineName, { line });
      const id = runtime.world.history.at(-1)?.id;
      runtime.onTransaction = (before, cause) => {
        this.#hasEffect ||= cause === id && hasLastingChange(before, runtime.world);
      };
      return bash(process);
    };
  }

  /** Runs a line on a terminal, and types the next keys whenever it waits for some. */
  async #converse(
    shell: Program,
    argv: readonly string[],
    { machine: name, user, keys }: Required<Omit<Typed, 'command'>>,
  ): Promise<CommandResult> {
    const machine = entryOf(this.world.machines, name);
    const account = machine && findAccount(machine, user);
    if (!machine || !account) return { status: UNREACHABLE, stdout: '', stderr: `there is no user ${user}\n` };

    const device = new TerminalDevice(80, 24, { output: () => {} });
    const terminal = this.processes.allocateTerminal(name);
    const process = this.processes.start(argv, shell, {
      machine: name,
      credentials: accountCredentials(machine, account),
      env: loginEnvironment(account, 'xterm-256color'),
      cwd: account.home,
      stdin: device.file,
      stdout: device.file,
      stderr: device.file,
      tty: new DeviceTty(device, terminal.path),
    });
    device.foreground = process.group;
    process.atEnd.push(terminal.free);

    const limit = this.world.now + STEP_LIMIT_MS;
    const hasEnded = () => process.status !== null;
    const isWaiting = () => hasEnded() || (device.waiting > 0 && !device.readable);
    for (const next of keys) {
      await this.runtime.run(limit, isWaiting);
      if (!hasEnded()) device.input(next);
    }
    await this.runtime.run(limit, isWaiting);
    if (!hasEnded()) {
      device.hangUp();
      process.group.signal('KILL');
      await this.runtime.run(this.world.now + STEP_LIMIT_MS, hasEnded);
    }
    return { status: process.status ?? KILLED, stdout: device.takeWritten(), stderr: '' };
  }
}
