import type { Actor } from '../../machine/files';
import type { Subject } from '../../machine/selinux/access';
import type { HttpRequest } from '../../network/http';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { joined, PhpError, type Value } from './value';

export const PHP_VERSION = '8.0.27';

/** A script takes no simulated time, so its time limit is counted in steps. */
const STEPS_MAX = 300_000;
const DEPTH_MAX = 100;
const WARNINGS_MAX = 100;

export type PhpFunction = (script: Script, ...args: (Value | undefined)[]) => Value;
export type Functions = Readonly<Record<string, PhpFunction>>;

/** `exit` and `die`. */
export class Exit extends Error {}

/** One run of a script, on a draft. */
export class Script {
  variables = new Map<string, Value>();
  /** `$_GET` and its like, which every function sees. */
  readonly superglobals = new Map<string, Value>();
  readonly constants = new Map<string, Value>(
    Object.entries({ PHP_EOL: '\n', PHP_OS: 'Linux', PHP_VERSION, FILE_APPEND: 8, E_ALL: 32_767 }),
  );
  readonly functions = new Map<string, PhpFunction>();
  readonly settings = new Map<string, string>();
  readonly extensions = new Set(['Core', 'date', 'standard']);
  readonly included = new Set<string>();
  readonly headers: Record<string, string> = {};
  readonly log: string[] = [];
  output = '';
  status = 200;
  exitStatus = 0;
  file = '';
  line = 0;
  #silenced = 0;
  #steps = 0;
  #depth = 0;

  constructor(
    readonly world: World,
    readonly machine: Machine,
    readonly account: Actor & { readonly user: string },
    readonly cwd: string,
    /** Null on the command line. */
    readonly request: HttpRequest | null,
    /** The worker that runs it for a web server. On the command line SELinux restricts nothing. */
    readonly worker?: Subject,
  ) {}

  /** Unix milliseconds. */
  get now(): number {
    return this.world.epoch + this.world.now;
  }

  get displaysErrors(): boolean {
    return /^(1|on|true)$/i.test(this.settings.get('display_errors') ?? '');
  }

  write(text: string): void {
    this.output = joined([this.output, text]);
  }

  report(level: string, message: string): void {
    const trace = message.startsWith('Uncaught')
      ? ` in ${this.file}:${this.line}\nStack trace:\n#0 {main}\n  thrown`
      : '';
    const said = `${message}${trace} in ${this.file} on line ${this.line}`;
    this.log.push(`PHP ${level}:  ${said}`);
    if (this.displaysErrors) this.output += `\n${level}: ${said}\n`;
  }

  /** Gives what a function that has failed returns. */
  warn(message: string): false {
    if (this.#silenced === 0 && this.log.length < WARNINGS_MAX) this.report('Warning', message);
    return false;
  }

  silently(evaluate: (script: Script) => Value): Value {
    this.#silenced++;
    const value = evaluate(this);
    this.#silenced--;
    return value;
  }

  spend(steps: number): void {
    this.#steps += steps;
    if (this.#steps > STEPS_MAX) throw new PhpError('Maximum execution time of 30 seconds exceeded');
  }

  /** Runs a function's body or an included file. After an error the place stays that of the error. */
  within(file: string, variables: Script['variables'], run: () => Value): Value {
    if (++this.#depth > DEPTH_MAX) throw new PhpError(`Maximum function nesting level of ${DEPTH_MAX} reached`);
    const before = { file: this.file, line: this.line, variables: this.variables };
    Object.assign(this, { file, variables });
    const value = run();
    Object.assign(this, before);
    this.#depth--;
    return value;
  }

  call(name: string, args: readonly Value[]): Value {
    const found = this.functions.get(name.toLowerCase());
    if (!found) throw new PhpError(`Uncaught Error: Call to undefined function ${name}()`);
    for (const each of args) if (typeof each === 'string') this.spend(each.length / 100);
    return found(this, ...args);
  }
}
