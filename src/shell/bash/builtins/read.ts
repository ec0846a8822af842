import { holding } from '../../memory';
import { type OpenFile, ReadTimeoutError } from '../../openfile';
import type { Shell } from '../shell';
import { ReadonlyError } from '../variables';
import { splitRecord } from './records';

interface ReadOptions {
  raw: boolean;
  array: string | null;
  delimiter: string;
  count: number | null;
  exact: boolean;
  prompt: string;
  silent: boolean;
  /** Milliseconds; null: wait for ever. */
  timeout: number | null;
  fd: number;
  names: string[];
}

const USAGE =
  'read: usage: read [-ers] [-a array] [-d delim] [-i text] [-n nchars] [-N nchars] [-p prompt] [-t timeout] [-u fd] [name ...]\n';

async function parse(shell: Shell, args: readonly string[]): Promise<ReadOptions | null> {
  const options: ReadOptions = {
    raw: false,
    array: null,
    delimiter: '\n',
    count: null,
    exact: false,
    prompt: '',
    silent: false,
    timeout: null,
    fd: 0,
    names: [],
  };
  const fail = async (message: string, usage = false) => {
    await shell.error(`read: ${message}`);
    if (usage) await shell.writeError(USAGE);
    return null;
  };
  let i = 0;
  for (; i < args.length; i++) {
    const arg = args[i] as string;
    if (arg === '--') {
      i++;
      break;
    }
    if (!arg.startsWith('-') || arg === '-') break;
    for (let k = 1; k < arg.length; k++) {
      const letter = arg[k] as string;
      if (letter === 'r') options.raw = true;
      else if (letter === 's') options.silent = true;
      else if (letter === 'e') continue;
      else if ('adinNptu'.includes(letter)) {
        const value = k + 1 < arg.length ? arg.slice(k + 1) : args[++i];
        if (value === undefined) return fail(`-${letter}: option requires an argument`, true);
        if (letter === 'a') options.array = value;
        else if (letter === 'd') options.delimiter = value === '' ? '\0' : (value[0] as string);
        else if (letter === 'p') options.prompt = value;
        else if (letter === 'n' || letter === 'N') {
          if (!/^\d+$/.test(value)) return fail(`${value}: invalid number`);
          options.count = Number(value);
          options.exact = letter === 'N';
        } else if (letter === 't') {
          if (!/^\d*\.?\d*$/.test(value) || value === '' || value === '.')
            return fail(`${value}: invalid timeout specification`);
          options.timeout = Math.round(Number(value) * 1000);
        } else if (letter === 'u') {
          if (!/^\d+$/.test(value)) return fail(`${value}: invalid file descriptor specification`);
          options.fd = Number(value);
        }
        break;
      } else return fail(`-${letter}: invalid option`, true);
    }
  }
  options.names = args.slice(i);
  return options;
}

/** Reads up to the delimiter; `ended` where the input ended before it. */
async function readRecord(
  shell: Shell,
  file: OpenFile,
  options: ReadOptions,
): Promise<{ text: string; marks: boolean[]; ended: boolean; timedOut: boolean }> {
  let text = '';
  const marks: boolean[] = [];
  const deadline = options.timeout === null ? undefined : shell.process.world.now + options.timeout;
  const limit = (max: number) => (deadline === undefined ? { max } : { max, deadline });
  const stop = options.exact ? null : options.delimiter;
  const next = async (): Promise<string | null> => {
    if (options.count !== null || options.delimiter !== '\n' || options.raw === false)
      return file.read(shell.process, limit(1));
    return file.read(shell.process, { delimiter: '\n', ...(deadline === undefined ? {} : { deadline }) });
  };
  try {
    for (let size = 0; options.count === null || [...text].length < options.count;) {
      const part = await next();
      if (part === null) return { text, marks, ended: true, timedOut: false };
      // A mark takes several times what its character does.
      size = holding(size + 16 * part.length);
      if (part.length > 1) {
        const ends = part.endsWith('\n');
        const body = ends ? part.slice(0, -1) : part;
        text += body;
        for (let i = 0; i < body.length; i++) marks.push(false);
        if (ends) break;
        continue;
      }
      if (part === stop) break;
      if (part === '\\' && !options.raw) {
        const escaped = await file.read(shell.process, limit(1));
        if (escaped === null) return { text, marks, ended: true, timedOut: false };
        if (escaped === '\n') continue;
        text += escaped;
        marks.push(true);
      } else if (part !== '\0') {
        text += part;
        marks.push(false);
      }
    }
  } catch (error) {
    if (error instanceof ReadTimeoutError) return { text, marks, ended: false, timedOut: true };
    throw error;
  }
  return { text, marks, ended: false, timedOut: false };
}

/** All fields of a record: `read -a`. */
function splitAll(text: string, marks: readonly boolean[], ifs: string): string[] {
  const fields = splitRecord(text, marks, ifs, Number.POSITIVE_INFINITY);
  if (fields[fields.length - 1] === '') fields.pop();
  return fields;
}

export async function read(shell: Shell, args: readonly string[]): Promise<number> {
  const options = await parse(shell, args);
  if (!options) return 2;
  for (const name of options.names) {
    if (/^[A-Za-z_]\w*(\[[\s\S]*\])?$/.test(name)) continue;
    return shell.fail(`read: \`${name}': not a valid identifier`);
  }
  const file = shell.running.fds.get(options.fd);
  if (!file) return shell.fail(`read: ${options.fd}: invalid file descriptor: Bad file descriptor`);
  if (options.timeout === 0) return file.readable() ? 0 : 1;
  if (options.prompt !== '' && file.isTerminal) await shell.writeError(options.prompt);
  const { tty } = shell.running;
  const hide = options.silent && file.isTerminal && tty;
  const raw = options.count !== null && file.isTerminal && tty;
  if (hide) tty.setEcho(false);
  if (raw) tty.setRaw(true);
  let record: Awaited<ReturnType<typeof readRecord>>;
  try {
    record = await readRecord(shell, file, options);
  } finally {
    if (hide) tty.setEcho(true);
    if (raw) tty.setRaw(false);
  }
  const failed = await store(shell, options, record.text, record.marks);
  if (failed) return 1;
  if (record.timedOut) return 142;
  return record.ended ? 1 : 0;
}

async function store(shell: Shell, options: ReadOptions, text: string, marks: readonly boolean[]): Promise<boolean> {
  try {
    if (options.array !== null) {
      const variable = shell.vars.ensure(options.array);
      if (variable.readonly) throw new ReadonlyError(options.array);
      const items = new Map(splitAll(text, marks, shell.ifs).map((item, index) => [index, item]));
      variable.value = { kind: 'indexed', items };
    } else if (options.names.length === 0) await shell.assignText('REPLY', text);
    else if (options.exact) {
      await shell.assignText(options.names[0] as string, text);
      for (const name of options.names.slice(1)) await shell.assignText(name, '');
    } else {
      const fields = splitRecord(text, marks, shell.ifs, options.names.length);
      for (let i = 0; i < options.names.length; i++)
        await shell.assignText(options.names[i] as string, fields[i] ?? '');
    }
    return false;
  } catch (error) {
    if (!(error instanceof ReadonlyError)) throw error;
    await shell.error(error.message);
    return true;
  }
}
