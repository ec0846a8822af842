import { entryOf } from '../../../kernel/records';
import { FileError, readFile } from '../../../machine/files';
import { isExhaustion } from '../../../shell/memory';
import type { Process } from '../../../shell/process';
import { builtins } from './builtins';
import { exceptionClass, raise } from './classes';
import { Interpreter } from './interpreter';
import { PythonSyntaxError } from './lexer';
import { library } from './library';
import { nativeModules } from './modules';
import { parsePython } from './parse';
import { unsimulatedModule } from './standard-library';
import { Module, Raised, type Scope, type Value } from './values';

/** One run of python3: its modules, and how it ends. */
export class Session {
  readonly python: Interpreter;
  readonly main: Scope;
  /** The program has asked to end. */
  hasLeft = false;
  readonly #modules = new Map<string, Module>();
  readonly #native: Map<string, () => Module>;
  /** Texts of the files that tracebacks quote. */
  readonly #sources = new Map<string, readonly string[]>();

  constructor(
    readonly process: Process,
    argv: readonly string[],
    file: string,
    /** Where modules of the user's own are looked for. */
    readonly folder: string,
  ) {
    this.python = new Interpreter(
      process,
      builtins(process, () => this.python),
      (name) => this.#import(name),
    );
    this.#native = nativeModules(process, this.python, argv);
    const names = new Map<string, Value>([['__name__', '__main__']]);
    if (!file.startsWith('<')) names.set('__file__', file);
    this.main = this.#scope(names, file);
  }

  #scope(names: Map<string, Value>, file: string): Scope {
    return {
      names,
      globals: names,
      kind: 'module',
      outer: null,
      elsewhere: new Map(),
      file,
      title: '<module>',
      line: 1,
    };
  }

  async #import(name: string): Promise<Module> {
    const known = this.#modules.get(name);
    if (known) return known;
    const native = this.#native.get(name)?.();
    const own = native ? undefined : this.#ownSource(name);
    const source = own?.text ?? entryOf(library, name);
    if (native === undefined && source === undefined) {
      const [first = ''] = name.split('.');
      const isPart = name.includes('.') && (Object.hasOwn(library, first) || this.#native.has(first));
      raise(
        'ModuleNotFoundError',
        unsimulatedModule(name, isPart) ?? `No module named '${name}'${isPart ? `; '${first}' is not a package` : ''}`,
      );
    }
    const module = native ?? new Module(name, new Map<string, Value>([['__name__', name]]));
    this.#modules.set(name, module);
    if (source !== undefined) {
      const file = own?.path ?? `/usr/lib64/python3.9/${name.replaceAll('.', '/')}.py`;
      if (own) this.#sources.set(file, own.text.split('\n'));
      await this.python.run(parsePython(source), this.#scope(module.attributes, file));
    }
    const at = name.lastIndexOf('.');
    if (at > 0) (await this.#import(name.slice(0, at))).attributes.set(name.slice(at + 1), module);
    return module;
  }

  #ownSource(name: string): { text: string; path: string } | undefined {
    for (const end of ['.py', '/__init__.py']) {
      const path = `${this.folder.replace(/\/$/, '')}/${name.replaceAll('.', '/')}${end}`;
      try {
        return { text: readFile(this.process.machine, path, this.process.credentials), path };
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
      }
    }
    return undefined;
  }

  /** Runs a text as the main program; its exit status. */
  async run(source: string): Promise<number> {
    if (!this.main.file.startsWith('<')) this.#sources.set(this.main.file, source.split('\n'));
    return this.guard(async () => {
      await this.python.run(parsePython(source), this.main);
    }, source);
  }

  /** Runs something and shows what goes wrong. */
  async guard(run: () => Promise<void>, source = ''): Promise<number> {
    const { stderr } = this.process;
    try {
      await withMemoryError(run);
      return 0;
    } catch (error) {
      if (error instanceof PythonSyntaxError) {
        await stderr.write(this.#wrongText(error, source));
        return 1;
      }
      if (!(error instanceof Raised)) throw error;
      if (!error.value.type.isA(exceptionClass('SystemExit'))) {
        await stderr.write(await this.#traceback(error));
        return 1;
      }
      this.hasLeft = true;
      const args = error.value.attributes.get('args');
      const [code = null] = args && typeof args === 'object' && 'items' in args ? args.items : [];
      if (code === null) return 0;
      if (typeof code === 'bigint' || typeof code === 'boolean') return Number(BigInt.asUintN(8, BigInt(code)));
      await stderr.write(`${await this.python.text(code)}\n`);
      return 1;
    }
  }

  #wrongText({ line, column, type, message }: PythonSyntaxError, source: string): string {
    const text = source.split('\n')[line - 1] ?? '';
    const shown = text.trimStart();
    const place = ' '.repeat(Math.max(0, column - 1 - (text.length - shown.length)));
    const said = message.replace('print(...)', () => `print(${text.slice(column - 1).trimEnd()})`);
    return `  File "${this.main.file}", line ${line}\n    ${shown}\n    ${place}^\n${type}: ${said}\n`;
  }

  async #traceback(error: Raised): Promise<string> {
    const { type } = error.value;
    const last = error.trace.at(-1);
    const trace = [...error.trace];
    if (last?.title !== '<module>' || trace.length === 0) {
      trace.push({ file: this.main.file, line: this.main.line, title: '<module>' });
    }
    let out = 'Traceback (most recent call last):\n';
    for (const { file, line, title } of trace.reverse()) {
      out += `  File "${file}", line ${line}, in ${title}\n`;
      const text = this.#sources.get(file)?.[line - 1]?.trim();
      if (text) out += `    ${text}\n`;
    }
    const name = type.module === 'builtins' ? type.name : `${type.module}.${type.name}`;
    const message = await this.python.text(error.value);
    return `${out}${name}${message === '' ? '' : `: ${message}`}\n`;
  }
}

/** Raised outside of the program, which could otherwise catch it and go on hoarding. */
async function withMemoryError(run: () => Promise<void>): Promise<void> {
  try {
    await run();
  } catch (error) {
    if (!isExhaustion(error)) throw error;
    raise('MemoryError');
  }
}
