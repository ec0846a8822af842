import { entryOf } from '../../../kernel/records';
import { FileError } from '../../../machine/files';
import type { Process, Program } from '../../../shell/process';
import { exitWith, failWith } from '../../kit/errors';
import { ownSyntax } from '../../kit/own-syntax';
import { absolute, openOperand } from '../../system/coreutils/common';
import { isUnfinished } from './lexer';
import { VERSION } from './modules';
import { parsePython } from './parse';
import { serveFiles } from './server';
import { Session } from './session';
import { unsimulatedModule } from './standard-library';
import { jsonTool } from './tool';

const USAGE = (name: string) => `usage: ${name} [option] ... [-c cmd | -m mod | file | -] [arg] ...
Say where the code comes from, or leave that out to get the >>> prompt:
  file           a script
  -c cmd         the next word, as in -c 'print(6 * 7)'
  -m mod         a module, such as http.server or json.tool
  -              a pipe or a here-document
The code finds any further words in sys.argv.

  -h, --help     show the help
  -V, --version  show the version
`;

/** Modules that are run by `-m`. */
const TOOLS: Readonly<Record<string, (process: Process, argv: readonly string[]) => Promise<number>>> = {
  'http.server': serveFiles,
  'json.tool': jsonTool,
};

/** python3: the language's commonly used part, and what of its library scripts of administrators need. */
export const python3: Program = ownSyntax(
  {
    works: '-c -h --help -m -V --version',
    harmless: '-B -b -d -E -I -O -q -S -s -u -X',
    unsimulated: '-v -x',
    refused: '-i -W --check-hash-based-pycs',
  },
  async (process, words, admit) => {
    const name = process.argv[0] ?? 'python3';
    while (/^-[bBdEIOqsSuvxX]+$/.test(words[0] ?? '')) {
      const flags = words.shift() ?? '';
      for (const letter of flags.slice(1)) admit(`-${letter}`);
      if (flags.endsWith('X')) words.shift();
    }
    const [option = '', ...rest] = words;
    if (/^(-V|--version|-VV)$/.test(option)) return exitWith(process, `Python ${VERSION}\n`);
    if (option === '-h' || option === '--help') return exitWith(process, USAGE(name));
    if (option.startsWith('-c')) {
      const [source, ...args] = option === '-c' ? rest : [option.slice(2), ...rest];
      if (source === undefined) return wrong(process, name, 'Argument expected for the -c option');
      return new Session(process, ['-c', ...args], '<string>', process.cwd).run(source);
    }
    if (option.startsWith('-m')) {
      const [module, ...args] = option === '-m' ? rest : [option.slice(2), ...rest];
      if (module === undefined) return wrong(process, name, 'Argument expected for the -m option');
      return runModule(process, module, args);
    }
    admit(option.replace(/^-W.+/, '-W'));
    if (option.startsWith('-') && option !== '-') return wrong(process, name, `unknown option ${option}`);
    if ((option === '' || option === '-') && process.stdin.isTerminal) return prompt(process);
    if (option === '' || option === '-') {
      const source = await process.stdin.readAll();
      return new Session(process, [option, ...rest], '<stdin>', process.cwd).run(source);
    }
    let source: string;
    try {
      source = await (await openOperand(process, option)).readAll();
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      const number = entryOf({ ENOENT: 2, EACCES: 13, EISDIR: 21 }, error.code as string) ?? 5;
      const text =
        error.code === 'EISDIR'
          ? `can't find '__main__' module in '${option}'`
          : `can't open file '${absolute(process, option)}': [Errno ${number}] ${error.text}`;
      await process.stderr.write(`${name}: ${text}\n`);
      return error.code === 'EISDIR' ? 1 : 2;
    }
    const path = absolute(process, option);
    return new Session(process, [option, ...rest], path, path.replace(/\/[^/]*$/, '')).run(source);
  },
);

async function wrong(process: Process, name: string, message: string): Promise<number> {
  return failWith(
    process,
    `${message}\nusage: ${name} [option] ... [-c cmd | -m mod | file | -] [arg] ...\nTry \`python -h' for more information.`,
    2,
  );
}

async function runModule(process: Process, module: string, args: readonly string[]): Promise<number> {
  const tool = entryOf(TOOLS, module);
  if (tool) return tool(process, [module, ...args]);
  const path = absolute(process, `${module.replaceAll('.', '/')}.py`);
  try {
    const source = await (await openOperand(process, path)).readAll();
    return await new Session(process, [path, ...args], path, process.cwd).run(source);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return failWith(process, `/usr/bin/python3: ${unsimulatedModule(module) ?? `No module named ${module}`}`);
  }
}

/** The prompt `>>>`. */
async function prompt(process: Process): Promise<number> {
  const session = new Session(process, [''], '<stdin>', process.cwd);
  const { python, main } = session;
  await process.stdout.write(
    `Python ${VERSION} (main, Dec  8 2022, 00:00:00) \n[GCC 11.3.1 20221121 (Red Hat 11.3.1-4)] on linux\n`,
  );
  let text = '';
  for (;;) {
    await process.stdout.write(text === '' ? '>>> ' : '... ');
    const line = await process.stdin.readLine();
    if (line === null) return exitWith(process, '\n');
    text += `${line}\n`;
    if (text.trim() === '') {
      text = '';
      continue;
    }
    // A block goes on until an empty line.
    const isBlock = /:\s*(#.*)?\n/.test(text.split(/(?<=\n)/)[0] ?? '') || text.startsWith('@');
    if ((isBlock && line.trim() !== '') || isUnfinished(text)) continue;
    const source = text;
    text = '';
    const status = await session.guard(async () => {
      const block = parsePython(source);
      const [only] = block;
      if (block.length !== 1 || only?.kind !== 'expression') {
        await python.run(block, main);
        return;
      }
      main.line = 1;
      const value = await python.evaluate(only.value, main);
      if (value === null) return;
      main.names.set('_', value);
      await process.stdout.write(`${await python.repr(value)}\n`);
    }, source);
    if (session.hasLeft) return status;
  }
}
