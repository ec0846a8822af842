import { entryOf } from '../../../../kernel/records';
import { listDirectory, peekInode } from '../../../../machine/files';
import type { Process, Program } from '../../../../shell/process';
import { getopt } from '../../../kit/dialects';
import { type Dialect, harmless, optionList, type ParsedArgs, unsimulated } from '../../../kit/options';
import { program, warn } from '../../../kit/program';
import { Prompter } from '../../../kit/prompter';
import { findVerb, verbTable } from '../../../kit/verbs';
import { absolute } from '../../../system/coreutils/common';
import { connect } from '../libvirt/connect';
import type { Connection } from '../libvirt/connection';
import { attempt, LibvirtError, notSimulated, onFiles } from '../libvirt/errors';
import { type Arguments, ignoredIn, readArguments, refusedIn, splitLine } from './arguments';
import type { Answer, Command } from './command';
import type { proposals } from './completion';
import { powerCommands } from './power';
import { fallbackOptions, unsimulatedCommand } from './unsimulated';

const OPTIONS = optionList(
  '-c, --connect=URI',
  unsimulated('-d, --debug=NUM'),
  '-e, --escape=CHAR',
  '-h, --help',
  harmless('-k, --keepalive-interval=NUM', '-K, --keepalive-count=NUM'),
  unsimulated('-l, --log=FILE'),
  '-q, --quiet',
  '-r, --readonly',
  '-t, --timing',
  '-v, --version[=TYPE]',
  '-V',
);

const dialect: Dialect = {
  ...getopt,
  say: ({ kind, word, names = [] }) =>
    kind === 'missing'
      ? `option ${names.map((name) => `'${name}'`).join('/')} requires an argument`
      : `unsupported option '${word}'. See --help.`,
  complaint: (_program, said) => `error: ${said}\n`,
};

const WELCOME =
  "Welcome to virsh, the virtualization interactive terminal.\n\nType:  'help' for help with commands\n       'quit' to quit\n\n";

interface Parsed {
  readonly name: string;
  readonly run: Command | null;
  readonly args: Arguments;
  /** The options given that are not simulated. */
  readonly ignored: readonly string[];
}

/** Most labs only switch machines on and off, so the other commands are downloaded when they are typed. */
const POWER_COMMANDS = verbTable(powerCommands);

/** Throws LibvirtError. */
async function parse([name = '', ...words]: readonly string[]): Promise<Parsed> {
  const verb = entryOf(POWER_COMMANDS, name) ?? findVerb((await import('./commands')).commands, [name])?.entry;
  if (!verb) throw unsimulatedCommand(name) ?? new LibvirtError(`unknown command: '${name}'`);
  if (words.includes('--help')) return parse(['help', name]);
  const typed = words
    .slice(0, words.includes('--') ? words.indexOf('--') : undefined)
    .map((word) => word.split('=')[0]);
  const unsimulatedWord = fallbackOptions(name, verb.operands).find((option) => typed.includes(`--${option}`));
  if (unsimulatedWord) throw notSimulated(`option --${unsimulatedWord} of '${name}'`);
  const args = readArguments(name, verb.operands, words);
  if ('error' in args) throw new LibvirtError(args.error);
  const refused = refusedIn(verb.operands).find(args.has);
  if (refused) throw notSimulated(`option --${refused} of '${name}'`);
  return { name, run: verb.run, args, ignored: ignoredIn(verb.operands).filter(args.has) };
}

/** One run of virsh: it connects when a command first needs it. */
class Session {
  #libvirt: Connection | undefined;
  #isOver = false;

  constructor(
    readonly process: Process,
    readonly options: ParsedArgs,
  ) {}

  /** Runs the commands of a line, unless one of them is written wrongly. Gives the last one's status. */
  async run(line: ReturnType<typeof splitLine>): Promise<number> {
    let status = 0;
    const isRight = await this.#reporting(async () => {
      if ('error' in line) throw new LibvirtError(line.error);
      const commands: Parsed[] = [];
      for (const words of line) commands.push(await parse(words));
      for (const command of commands) if (!this.#isOver) status = await this.#execute(command);
    });
    return isRight ? status : 1;
  }

  async converse(): Promise<number> {
    const { process, options } = this;
    const prompter = new Prompter(process);
    const completion = await import('./completion');
    if (!options.has('quiet')) await process.stdout.write(WELCOME);
    while (!this.#isOver) {
      const typed = await prompter.ask(options.has('readonly') ? 'virsh > ' : 'virsh # ', (before, current) =>
        this.#complete(completion.proposals, before, current),
      );
      if (typed.kind === 'interrupt') return 130;
      if (typed.kind === 'end') return this.run([['quit']]);
      // readline shows what doesn't come from a terminal as if it were typed.
      if (!process.stdin.isTerminal) await process.stdout.write(`${typed.text}\n`);
      await this.run(splitLine(typed.text));
    }
    return 0;
  }

  #complete(propose: typeof proposals, before: readonly string[], current: string): string[] {
    const { process } = this;
    const words = before.slice(before.findLastIndex((word) => word.endsWith(';')) + 1);
    const path = current.replace(/[^/]*$/, '');
    const folder = peekInode(process.machine, absolute(process, path || '.'));
    const files = folder?.kind === 'directory' ? Object.keys(folder.entries).map((name) => path + name) : [];
    return propose((this.#libvirt ?? process).world, words, current) ?? files;
  }

  async #execute(command: Parsed): Promise<number> {
    const { process, options } = this;
    const began = process.world.now;
    for (const option of command.ignored)
      await warn(process, notSimulated(`option --${option} of '${command.name}'`).message);
    const worked = await this.#reporting(async () => {
      const answer = await this.#answer(command);
      await process.stdout.write(typeof answer === 'string' ? answer : options.has('quiet') ? '' : answer.done);
    });
    if (options.has('timing')) await process.stdout.write(`\n(Time: ${(process.world.now - began).toFixed(3)} ms)\n\n`);
    else if (!options.has('quiet')) await process.stdout.write('\n');
    return worked ? 0 : 1;
  }

  async #answer({ name, run, args }: Parsed): Promise<Answer> {
    const { process, options } = this;
    if (!run) return this.#own(name, args);
    const libvirt = this.#libvirt ?? (await this.#connect(options.value('connect'), options.has('readonly')));
    await process.sleep(15);
    const variant = libvirt.isMock ? entryOf((await import('./test-driver')).testDriver, name) : undefined;
    return (variant?.(run) ?? run)({
      process,
      libvirt,
      args,
      isQuiet: options.has('quiet'),
      escape: options.value('escape') ?? '^]',
    });
  }

  async #own(name: string, args: Arguments): Promise<string> {
    const { process } = this;
    if (name === 'help') return (await import('./help')).help(args.value('command'));
    if (name === 'echo') return args.rest.join(' ');
    if (name === 'pwd') return `${process.cwd}\n`;
    if (name === 'connect') await this.#connect(args.value('name'), args.has('readonly'));
    else if (name === 'cd') {
      const folder = absolute(process, args.value('dir') ?? process.credentials.home);
      onFiles(`cd: ${folder}`, () => listDirectory(process.machine, folder, process.credentials));
      process.cwd = folder;
    } else this.#isOver = true;
    return '';
  }

  async #connect(uri: string | undefined, readOnly: boolean): Promise<Connection> {
    this.#libvirt = await attempt('failed to connect to the hypervisor', () => connect(this.process, uri, readOnly));
    return this.#libvirt;
  }

  /** A hypervisor that is named on the command line is connected to before anything else. */
  async open(): Promise<boolean> {
    const { options } = this;
    return (
      !options.has('connect') || this.#reporting(() => this.#connect(options.value('connect'), options.has('readonly')))
    );
  }

  async #reporting(work: () => Promise<unknown>): Promise<boolean> {
    try {
      await work();
      return true;
    } catch (error) {
      if (!(error instanceof LibvirtError)) throw error;
      await this.process.stderr.write(error.lines.map((line) => `error: ${line}\n`).join(''));
      return false;
    }
  }
}

/** `virsh COMMAND …`, `virsh 'COMMAND; COMMAND'`, or a shell of its own. */
export const virsh: Program = program({ options: OPTIONS, dialect, order: 'first' }, async (process, options) => {
  const session = new Session(process, options);
  const { operands } = options;
  const asked = options.given.find(({ key }) => key === 'help' || key === 'V')?.key;
  if (asked || options.has('version')) {
    const { LONG_VERSION, usage } = await import('./help');
    const isLong = options.has('V') || options.value('version') === 'long';
    return process.stdout.write(asked === 'help' ? usage() : isLong ? LONG_VERSION : '9.0.0\n');
  }
  const key = options.value('escape') ?? '^]';
  if (!/^\^[@-_a-z]$/.test(key)) return session.run({ error: `Invalid string '${key}' for escape sequence` });
  if (!(await session.open())) return 1;
  if (operands.length === 0) return session.converse();
  return session.run(operands.length === 1 ? splitLine(operands[0] ?? '') : [operands]);
});
