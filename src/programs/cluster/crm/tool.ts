import { entryOf } from '../../../kernel/records';
import { namesIn } from '../../../kernel/support';
import { FileError, normalizePath } from '../../../machine/files';
import { type CibClient, type CibTarget, changeCib, cibTarget, readCib } from '../../../pacemaker/cib/access';
import { CibError } from '../../../pacemaker/cib/errors';
import type { CibOperation } from '../../../pacemaker/cib/operations';
import { upgradeForScheduler } from '../../../pacemaker/cib/upgrade';
import { releaseOf } from '../../../pacemaker/release/profile';
import type { Release } from '../../../pacemaker/release/types';
import type { Process, Program } from '../../../shell/process';
import type { Element } from '../../../world/xml';
import { parseXml, XmlError } from '../../../xml/parse';
import { glib } from '../../kit/dialects';
import { exitWith, failWith } from '../../kit/errors';
import { type Option, optionList, type ParsedArgs, unsimulated } from '../../kit/options';
import { readCommandLine } from '../../kit/program';
import { storeFile } from '../../kit/store-file';
import { optionLines } from '../../kit/usage';
import { checkEnvironment } from './environment';
import { exitText } from './exit-codes';
import { awaitDaemons } from './hung-daemons';
import { resultDocument, xml } from './output';

/** Exit statuses that the tools use by name. */
export const EX = {
  ok: 0,
  error: 1,
  usage: 64,
  noInput: 66,
  noHost: 68,
  software: 70,
  protocol: 76,
  config: 78,
  disconnected: 102,
  old: 103,
  noSuch: 105,
  quorum: 106,
  unsafe: 107,
  exists: 108,
  multiple: 109,
  notYet: 111,
  expired: 110,
  indeterminate: 112,
  timeout: 124,
} as const;

/** A tool gives up: message for stderr (without the tool's name) and exit status. */
export class ToolError extends Error {
  constructor(
    message: string,
    readonly status: number,
  ) {
    super(message);
  }
}

const AUTHOR = 'Andrew Beekhof and the Pacemaker project contributors';

/** Options that every newer tool has. */
const COMMON = optionList(
  '-h, --help  Show this screen',
  '-$, --version  Show the version',
  '-V, --verbose  Tell more (may be repeated)',
);
const OUTPUT = optionList(
  '--output-as=FORMAT  Output format',
  '--output-to=DEST  File to write to',
  unsimulated('--text-fancy'),
);

export interface ToolSpec {
  readonly name: string;
  readonly options: readonly Option[];
  /** Knows `--output-as`. */
  readonly formatted?: boolean;
  /** Formats besides text and xml. */
  readonly formats?: readonly string[];
  /** What it is for, in a line. */
  readonly purpose: string;
  /** The groups of `--help-GROUP`, besides `all` and `output`, separated by spaces. */
  readonly helpGroups?: string;
  /** Letter of --help where it isn't `h`. */
  readonly helpLetter?: string;
  run(tool: Tool): Promise<number> | number;
}

/** One run of a tool: its arguments, its output, and the CIB that it works on. */
export class Tool {
  readonly process: Process;
  readonly name: string;
  readonly args: ParsedArgs;
  readonly format: string;
  readonly target: CibTarget;
  /** What has been printed on stdout, or the children of the XML document. */
  readonly elements: Element[] = [];
  #text = '';
  readonly #errors: string[] = [];
  #stderr = '';
  #outputFile: string | null = null;
  #given: Element | null = null;

  /** The usage screen. */
  readonly usage: string;

  /** `file`: a CIB that an option names in place of the environment's. */
  constructor(process: Process, name: string, args: ParsedArgs, usage: string, file?: string) {
    this.process = process;
    this.usage = usage;
    this.name = name;
    this.args = args;
    this.format = args.value('output-as') ?? 'text';
    this.target = cibTarget(file === undefined ? process.env : { CIB_file: file }, process.cwd);
  }

  get release(): Release {
    return releaseOf(this.process.world);
  }

  get isXml(): boolean {
    return this.format === 'xml';
  }

  get isLive(): boolean {
    return this.target.kind === 'live';
  }

  /** Who asks, for the CIB. CIB_user stands in for the real user where a file is worked on, and for root. */
  get client(): CibClient {
    const { credentials, env } = this.process;
    return {
      ...credentials,
      user: this.isLive && credentials.uid !== 0 ? credentials.user : (env.CIB_user ?? credentials.user),
      client: this.name,
    };
  }

  /** Unix time in ms. */
  get now(): number {
    const { world } = this.process;
    return world.epoch + world.now;
  }

  /** Text for stdout; XML output leaves it out. */
  print(text: string): void {
    if (!this.isXml) this.#text += text;
  }

  /** Text that --quiet leaves out. */
  inform(text: string): void {
    if (!this.args.has('quiet')) this.print(text);
  }

  /** A line of text, or its element in XML output. */
  item(text: string, element: () => Element): void {
    if (this.isXml) this.elements.push(element());
    else this.#text += `${text}\n`;
  }

  /** A message on stderr with the tool's name; in XML output it becomes an `<error>`. */
  error(message: string): void {
    if (this.isXml) this.#errors.push(`${this.name}: ${message}`);
    else this.#stderr += `${this.name}: ${message}\n`;
  }

  /** A message without the tool's name: a line on stderr, an `<error>` in XML output. */
  report(message: string): void {
    if (this.isXml) this.#errors.push(message);
    else this.#stderr += `${message}\n`;
  }

  /** Text on stderr as it is. */
  complain(text: string): void {
    this.#stderr += text;
  }

  /** `CIB_file=-` is a CIB on standard input, to be read before anything else is done with it. */
  async readStandardInput(): Promise<void> {
    if (this.process.env.CIB_file !== '-' || this.process.env.CIB_shadow) return;
    try {
      this.#given = parseXml(await this.process.stdin.readAll(), { comments: true });
    } catch (error) {
      if (!(error instanceof XmlError)) throw error;
    }
  }

  readCib(): Element {
    if (this.#given) return this.#given;
    if (this.isLive) this.#countWork();
    return readCib(this.process.world, this.process.machineName, this.target, this.client);
  }

  /** The daemons' work for a client: elections look at how much a controller has done. */
  #countWork(): void {
    if (!this.process.machine.pacemaker) return;
    this.process.transact((_world, machine) => {
      if (machine.pacemaker) machine.pacemaker.controller.work++;
    });
  }

  /** The CIB as the scheduler reads it: of one with an older schema, it is told what had to change. */
  modernize(cib: Element): Element {
    const { cib: present, notes } = upgradeForScheduler(cib, this.release);
    for (const note of notes) this.complain(`${note}\n`);
    return present;
  }

  change(operation: CibOperation): Element {
    return this.process.transact((world) =>
      changeCib(world, this.process.machineName, this.target, this.client, operation),
    );
  }

  /** Makes the file of --output-to before any work is done. */
  openOutput(): void {
    const path = this.args.value('output-to') ?? '-';
    if (path === '-') return;
    try {
      this.save(path, '');
      this.#outputFile = path;
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      throw new ToolError(`Error creating output format ${this.format}: ${error.text}`, EX.error);
    }
  }

  /** Writes a file as the tool's user. Throws FileError. */
  save(path: string, text: string): void {
    const { cwd, credentials: as, umask } = this.process;
    storeFile(this.process, normalizePath(path, cwd), text, { as, umask, time: this.now });
  }

  async flush(status: number): Promise<void> {
    if (this.isXml)
      this.#text += resultDocument(this.release.apiVersion, this.process.argv, this.elements, status, this.#errors);
    if (this.format === 'none') this.#text = '';
    if (this.#outputFile !== null) this.save(this.#outputFile, this.#text);
    else await this.process.stdout.write(this.#text);
    if (this.#stderr !== '') await this.process.stderr.write(this.#stderr);
    this.#text = '';
    this.#stderr = '';
  }
}

/** The usage screen of a tool: synopsis and options as the real one lists them, explanations in a few words. */
export function usageScreen(name: string, purpose: string, options: readonly Option[]): string {
  // GLib shows a value that may be left out like any other.
  const shown = options.map((option) =>
    option.value === 'optional' ? { ...option, value: 'required' as const } : option,
  );
  return `Usage:\n  ${name} [OPTION?]\n\n${purpose}\n\nOptions:\n${optionLines(shown)}`;
}

/** Makes the program of a tool: reads its arguments, runs it, prints, and turns failures into messages and statuses. */
export function defineTool(spec: ToolSpec): Program {
  const helpOptions = [...(spec.formatted ? ['output'] : []), ...namesIn(spec.helpGroups)].map(
    (group) => `help-${group}`,
  );
  const common = [
    ...spec.options,
    ...COMMON.map((option) =>
      option.key === 'help' && spec.helpLetter !== undefined ? { ...option, short: spec.helpLetter } : option,
    ),
    ...(spec.formatted ? OUTPUT : []),
    ...optionList('--help-all'),
  ];
  return async (process) => {
    const options = releaseOptions(process, spec.name, common);
    const screen = usageScreen(spec.name, spec.purpose, options);
    const args = await readCommandLine(process, {
      options: [...options, ...helpOptions.map((key) => ({ key, long: [key] }))],
      dialect: glib,
      name: spec.name,
      answers: Object.fromEntries(['help', 'help-all', ...helpOptions].map((key) => [key, screen])),
    });
    if (typeof args === 'number') return args;
    const tool = new Tool(process, spec.name, args, screen);
    const formats = ['text', 'xml', 'none', ...(spec.formats ?? [])];
    if (!formats.includes(tool.format))
      return failWith(
        process,
        `${spec.name}: Error creating output format ${tool.format}: Unknown output format`,
        EX.usage,
      );
    if (args.has('version') && tool.isXml && tool.release.tools.xmlForAll) {
      const { version, build, features } = tool.release;
      tool.elements.push(xml('version', { program: 'Pacemaker', version, author: AUTHOR, build, features }));
      await tool.flush(EX.ok);
      return EX.ok;
    }
    if (args.has('version')) return exitWith(process, versionText(process), EX.ok);
    if (!(await checkEnvironment(process, args))) return EX.disconnected;
    if (tool.isLive) await awaitDaemons(process, spec.name);
    let status: number;
    await tool.readStandardInput();
    try {
      tool.openOutput();
      status = await spec.run(tool);
    } catch (error) {
      if (error instanceof ToolError) {
        if (error.message !== '') tool.error(error.message);
        status = error.status;
      } else if (error instanceof CibError) {
        if (error.details.stderr) tool.complain(error.details.stderr);
        // crm_resource tells what its exit status means, the others what went wrong.
        const reason = error.code === 'schema' || spec.name === 'crm_resource' ? exitText(error.status) : error.message;
        tool.error(`Error performing operation: ${reason}`);
        status = error.status;
      } else throw error;
    }
    await tool.flush(status);
    return status;
  };
}

/** A tool's options in the world's release. */
export function releaseOptions({ world }: Process, name: string, options: readonly Option[]): readonly Option[] {
  const { added = [], unsimulatedOptions = [], removed } = entryOf(releaseOf(world).tools.options, name) ?? {};
  const gone = [...namesIn(removed), ...namesIn(releaseOf(world).tools.removedEverywhere)];
  return [
    ...options.filter(({ key }) => !gone.includes(key)),
    ...optionList(...added, unsimulated(...unsimulatedOptions)),
  ];
}

/** Prints an error of cibadmin or crm_shadow, which only newer releases begin with the tool's name. */
export async function refuse(process: Process, name: string, message: string, status: number): Promise<number> {
  return failWith(process, `${releaseOf(process.world).tools.uniformErrors ? `${name}: ` : ''}${message}`, status);
}

export function versionText({ world }: Process): string {
  return `Pacemaker ${releaseOf(world).version}\nWritten by ${AUTHOR}\n`;
}

/** Parses a tool's XML input. Some releases use a malformed document as far as it could be read. */
export function parseInput({ release }: Tool, text: string): Element | null {
  try {
    return parseXml(text, { comments: true });
  } catch (error) {
    if (!(error instanceof XmlError)) throw error;
    return (release.cib.recoversXml && error.partial) || null;
  }
}
