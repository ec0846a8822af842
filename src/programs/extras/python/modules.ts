import { randomWord } from '../../../kernel/random';
import { entryOf } from '../../../kernel/records';
import { bytesOf } from '../../../machine/bytes';
import { digests } from '../../../machine/digests';
import {
  changeMode,
  FileError,
  fileSize,
  listDirectory,
  lookup,
  makeDirectory,
  normalizePath,
  realPath,
  removeDirectory,
  removeFile,
  rename,
  stat,
} from '../../../machine/files';
import { loadAverages } from '../../../machine/load-average';
import { openInput } from '../../../shell/openpath';
import type { Process } from '../../../shell/process';
import { TextInput } from '../../kit/lines';
import { openConnection } from '../../network/netutils/client';
import { absolute, changing, unixNow } from '../../system/coreutils/common';
import { formatDate } from '../../system/coreutils/dates';
import { exceptionClass, raise } from './classes';
import { containers } from './collections';
import { inputFile, outputFile, raising } from './files';
import type { Interpreter } from './interpreter';
import { jsonText, parseJson, styleFrom } from './json';
import { regular } from './regular';
import { Bytes, Class, Dict, Instance, List, Module, Native, type NativeCall, Tuple, type Value } from './values';

export const VERSION = '3.9.16';

type Facts = Readonly<Record<string, Value>>;

function moduleOf(name: string, facts: Facts, functions: Readonly<Record<string, NativeCall>> = {}): Module {
  const natives = Object.entries(functions).map(([own, call]) => [own, new Native(own, call)] as const);
  return new Module(name, new Map<string, Value>([['__name__', name], ...Object.entries(facts), ...natives]));
}

function sys(process: Process, python: Interpreter, argv: readonly string[]): Module {
  const info = new Tuple([3n, 9n, 16n, 'final', 0n]);
  return moduleOf(
    'sys',
    {
      argv: new List([...argv]),
      path: new List(['', '/usr/lib64/python39.zip', '/usr/lib64/python3.9', '/usr/lib/python3.9/site-packages']),
      version: `${VERSION} (main, Dec  8 2022, 00:00:00) \n[GCC 11.3.1 20221121 (Red Hat 11.3.1-4)]`,
      version_info: info,
      platform: 'linux',
      executable: '/usr/bin/python3',
      maxsize: 9223372036854775807n,
      byteorder: 'little',
      modules: new Dict(),
      stdin: inputFile(process.stdin),
      stdout: outputFile(process.stdout, '<stdout>'),
      stderr: outputFile(process.stderr, '<stderr>'),
    },
    {
      exit: ([code = null]) => raise('SystemExit', code),
      exc_info: () => {
        const value = python.handled?.value ?? null;
        return new Tuple([value?.type ?? null, value, null]);
      },
      getsizeof: () => 56n,
      getdefaultencoding: () => 'utf-8',
      getrecursionlimit: () => 1000n,
      setrecursionlimit: () => null,
    },
  );
}

/** A path, which may be one of pathlib's. */
const nameOf = (value: Value | undefined): string =>
  String(value instanceof Instance ? (value.attributes.get('_path') ?? '') : (value ?? ''));

function path(process: Process): Module {
  const inode = (name: Value | undefined, follow = true) =>
    lookup(process.machine, absolute(process, nameOf(name)).replace(/(.)\/$/, '$1'), {
      as: process.credentials,
      follow,
    });
  const cut = (text: Value | undefined): [string, string] => {
    const at = nameOf(text).lastIndexOf('/') + 1;
    const head = nameOf(text).slice(0, at);
    return [/[^/]/.test(head) ? head.replace(/\/+$/, '') : head, nameOf(text).slice(at)];
  };
  const extension = (text: Value | undefined): [string, string] => {
    const [, root = '', end = ''] = /^(.*?[^/.][^/]*?|\.*[^/]*)(\.[^./]*)?$/s.exec(nameOf(text)) ?? [];
    return root.endsWith('/') || root === '' ? [nameOf(text), ''] : [root, end];
  };
  return moduleOf(
    'posixpath',
    { sep: '/' },
    {
      exists: ([name]) => inode(name) !== undefined,
      lexists: ([name]) => inode(name, false) !== undefined,
      isfile: ([name]) => inode(name)?.kind === 'file',
      isdir: ([name]) => inode(name)?.kind === 'directory',
      islink: ([name]) => inode(name, false)?.kind === 'symlink',
      getsize: ([name]) =>
        raising(nameOf(name), () => BigInt(fileSize(stat(process.machine, absolute(process, nameOf(name)))))),
      getmtime: ([name]) =>
        raising(nameOf(name), () => stat(process.machine, absolute(process, nameOf(name))).mtime / 1000),
      basename: ([name]) => cut(name)[1],
      dirname: ([name]) => cut(name)[0],
      split: ([name]) => new Tuple(cut(name)),
      splitext: ([name]) => new Tuple(extension(name)),
      abspath: ([name]) => normalizePath(nameOf(name) || '.', process.cwd),
      normpath: ([name]) =>
        nameOf(name).startsWith('/') ? normalizePath(nameOf(name)) : normalizePath(`/${name}`).slice(1) || '.',
      realpath: ([name]) => {
        const full = absolute(process, nameOf(name));
        return lookup(process.machine, full) ? realPath(process.machine, full) : full;
      },
      isabs: ([name]) => nameOf(name).startsWith('/'),
      expanduser: ([name]) => nameOf(name).replace(/^~(?=\/|$)/, process.env.HOME ?? '/root'),
      expandvars: ([name]) =>
        nameOf(name).replace(/\$\{?(\w+)\}?/g, (whole, own: string) => entryOf(process.env, own) ?? whole),
      join: (parts) =>
        parts

          .map(nameOf)
          .reduce((all, part) =>
            part.startsWith('/') ? part : all === '' || all.endsWith('/') ? all + part : `${all}/${part}`,
          ),
    },
  );
}

function os(process: Process): Module {
  const change = (name: Value | undefined, act: (full: string) => void): Value => {
    raising(nameOf(name), () => act(absolute(process, nameOf(name)).replace(/(.)\/$/, '$1')));
    return null;
  };
  const environment = new Dict(Object.entries(process.env));
  const uname = () =>
    [
      ['sysname', 'Linux'],
      ['nodename', process.machine.hostname],
      ['release', process.machine.kernel],
      ['version', '#1 SMP PREEMPT_DYNAMIC'],
      ['machine', 'x86_64'],
    ] as const;
  const entries = (name: string) =>
    raising(name, () => listDirectory(process.machine, absolute(process, name), process.credentials));
  const module = moduleOf(
    'os',
    {
      path: path(process),
      environ: environment,
      sep: '/',
      linesep: '\n',
      name: 'posix',
      devnull: '/dev/null',
      curdir: '.',
      F_OK: 0n,
      R_OK: 4n,
      W_OK: 2n,
      X_OK: 1n,
      error: exceptionClass('OSError'),
    },
    {
      getcwd: () => process.cwd,
      getpid: () => BigInt(process.pid),
      getppid: () => BigInt(process.machine.processes[process.pid]?.ppid ?? 1),
      getuid: () => BigInt(process.credentials.uid),
      geteuid: () => BigInt(process.credentials.uid),
      getgid: () => BigInt(process.credentials.gid),
      getlogin: () => process.credentials.user,
      cpu_count: () => BigInt(process.machine.cpus),
      getloadavg: () => new Tuple(loadAverages(process.world, process.machine).map(Number)),
      getenv: ([name, otherwise = null]) => entryOf(process.env, nameOf(name)) ?? otherwise,
      chdir: ([name]) => {
        const full = absolute(process, nameOf(name));
        raising(nameOf(name), () => {
          if (stat(process.machine, full, { as: process.credentials }).kind !== 'directory')
            throw new FileError('ENOTDIR', full);
        });
        process.cwd = full;
        return null;
      },
      listdir: ([name = '.']) => new List([...entries(nameOf(name))]),
      mkdir: ([name]) =>
        change(name, (full) => process.transact((_, machine) => makeDirectory(machine, full, changing(process)))),
      rmdir: ([name]) =>
        change(name, (full) => process.transact((_, machine) => removeDirectory(machine, full, changing(process)))),
      remove: ([name]) =>
        change(name, (full) => process.transact((_, machine) => removeFile(machine, full, changing(process)))),
      rename: ([from, to]) =>
        change(from, (full) =>
          process.transact((_, machine) => rename(machine, full, absolute(process, nameOf(to)), changing(process))),
        ),
      chmod: ([name, mode]) =>
        change(name, (full) =>
          process.transact((_, machine) => changeMode(machine, full, Number(mode), changing(process))),
        ),
      access: ([name]) =>
        lookup(process.machine, absolute(process, nameOf(name)), { as: process.credentials }) !== undefined,
      stat: ([name]) =>
        raising(nameOf(name), () => {
          const found = stat(process.machine, absolute(process, nameOf(name)), { as: process.credentials });
          const kind =
            entryOf({ directory: 0o40000, file: 0o100000, symlink: 0o120000 }, found.kind as string) ?? 0o20000;
          const facts = {
            st_mode: BigInt(kind | found.mode),
            st_size: BigInt(fileSize(found)),
            st_uid: BigInt(found.uid),
            st_gid: BigInt(found.gid),
            st_mtime: found.mtime / 1000,
          };
          return moduleOf('os.stat_result', facts);
        }),
      uname: () => moduleOf('posix.uname_result', Object.fromEntries(uname())),
      system: async ([command]) => BigInt((await process.run(['/bin/sh', '-c', String(command)])) << 8),
      _exit: ([code]) => process.exit(Number(code)),
      _walk: ([name]) => new List([...entries(nameOf(name))]),
    },
  );
  for (const [name, same] of [
    ['unlink', 'remove'],
    ['replace', 'rename'],
  ] as const) {
    module.attributes.set(name, module.attributes.get(same) as Value);
  }
  return module;
}

function time(process: Process): Module {
  const seconds = (value: Value | undefined) =>
    value === undefined || value === null ? unixNow(process) / 1000 : Number(value);
  const fields = (at: number, zone: Process['env']): Tuple => {
    const text = formatDate({ env: zone, machine: process.machine }, at * 1000, '%Y %m %d %H %M %S %u %j');
    const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0, weekday = 1, ofYear = 0] = text
      .split(' ')
      .map(Number);
    return new Tuple([year, month, day, hour, minute, second, weekday - 1, ofYear, 0].map(BigInt), STRUCT);
  };
  const utc = { ...process.env, TZ: 'UTC' };
  const secondsOf = (value: Value): number => {
    const [year = 0, month = 1, day = 1, hour = 0, minute = 0, second = 0] = (value as Tuple).items.map(Number);
    const asUtc = Date.UTC(year, month - 1, day, hour, minute, second) / 1000;
    const there = (fields(asUtc, process.env).items as readonly bigint[]).map(Number);
    const [y = 0, m = 1, d = 1, h = 0, min = 0, s = 0] = there;
    return 2 * asUtc - Date.UTC(y, m - 1, d, h, min, s) / 1000;
  };
  const shown = (format: string, value: Value | undefined) =>
    formatDate(process, (value === undefined ? seconds(undefined) : secondsOf(value)) * 1000, format);
  return moduleOf(
    'time',
    { timezone: 0n, struct_time: STRUCT },
    {
      time: () => unixNow(process) / 1000,
      time_ns: () => BigInt(unixNow(process)) * 1_000_000n,
      monotonic: () => process.world.now / 1000,
      perf_counter: () => process.world.now / 1000,
      process_time: () => 0.02,
      sleep: async ([value]) => {
        if (Number(value) < 0) raise('ValueError', 'sleep length must be non-negative');
        await process.sleep(Math.round(Number(value) * 1000));
        return null;
      },
      localtime: ([at]) => fields(seconds(at), process.env),
      gmtime: ([at]) => fields(seconds(at), utc),
      mktime: ([value = null]) => secondsOf(value),
      strftime: ([format, value]) => shown(String(format), value),
      ctime: ([at]) => formatDate(process, seconds(at) * 1000, '%a %b %e %H:%M:%S %Y'),
      asctime: ([value]) => shown('%a %b %e %H:%M:%S %Y', value),
    },
  );
}

const STRUCT = new Class(
  'time.struct_time',
  [],
  new Map([
    ['_fields', new Tuple('year mon mday hour min sec wday yday isdst'.split(' ').map((name) => `tm_${name}`))],
  ]),
);

function math(): Module {
  const one =
    (name: keyof Math): NativeCall =>
    ([value]) => {
      const answer = (Math[name] as (value: number) => number)(Number(value));
      return Number.isNaN(answer) && !Number.isNaN(Number(value)) ? raise('ValueError', 'math domain error') : answer;
    };
  const whole =
    (name: 'floor' | 'ceil' | 'trunc'): NativeCall =>
    ([value]) =>
      typeof value === 'bigint' ? value : BigInt(Math[name](Number(value)));
  const names = [
    'sqrt',
    'sin',
    'cos',
    'tan',
    'asin',
    'acos',
    'atan',
    'exp',
    'log10',
    'log2',
    'sinh',
    'cosh',
    'tanh',
  ] as const;
  const divisor = (a: bigint, b: bigint): bigint => (b === 0n ? (a < 0n ? -a : a) : divisor(b, a % b));
  return moduleOf(
    'math',
    { pi: Math.PI, e: Math.E, inf: Number.POSITIVE_INFINITY, nan: Number.NaN, tau: 2 * Math.PI },
    {
      ...Object.fromEntries(names.map((name) => [name, one(name)])),
      floor: whole('floor'),
      ceil: whole('ceil'),
      trunc: whole('trunc'),
      fabs: ([value]) => Math.abs(Number(value)),
      log: ([value, base]) => {
        if (Number(value) <= 0) raise('ValueError', 'math domain error');
        return base === undefined ? Math.log(Number(value)) : Math.log(Number(value)) / Math.log(Number(base));
      },
      pow: ([a, b]) => Number(a) ** Number(b),
      atan2: ([a, b]) => Math.atan2(Number(a), Number(b)),
      hypot: (all) => Math.hypot(...all.map(Number)),
      degrees: ([value]) => (Number(value) * 180) / Math.PI,
      radians: ([value]) => (Number(value) * Math.PI) / 180,
      isnan: ([value]) => Number.isNaN(Number(value)),
      isinf: ([value]) => Math.abs(Number(value)) === Number.POSITIVE_INFINITY,
      isclose: ([a, b]) => Math.abs(Number(a) - Number(b)) <= 1e-9 * Math.max(Math.abs(Number(a)), Math.abs(Number(b))),
      gcd: (all) => all.reduce<bigint>((a, b) => divisor(a, b as bigint), 0n),
      factorial: ([value]) => {
        let product = 1n;
        for (let factor = 2n; factor <= (value as bigint); factor++) product *= factor;
        return product;
      },
      isqrt: ([value]) => BigInt(Math.floor(Math.sqrt(Number(value)))),
    },
  );
}

function json(python: Interpreter): Module {
  const error = new Class('JSONDecodeError', [exceptionClass('ValueError')], new Map(), null, 'json.decoder');
  const textOf = async (file: Value) => python.text(await python.call(await python.attribute(file, 'read')));
  const plain = (value: Value | undefined) => (value instanceof Bytes ? value.text : value);
  return moduleOf(
    'json',
    { JSONDecodeError: error },
    {
      loads: ([text]) => {
        const given = plain(text);
        if (typeof given !== 'string') raise('TypeError', 'the JSON object must be str, bytes or bytearray, not dict');
        return parseJson(given as string, error);
      },
      load: async ([file = null]) => parseJson(await textOf(file), error),
      dumps: ([value = null], named) => jsonText(python, value, styleFrom(named)),
      dump: async ([value = null, file = null], named) => {
        await python.call(await python.attribute(file, 'write'), [await jsonText(python, value, styleFrom(named))]);
        return null;
      },
    },
  );
}

/** What the library in Python is built upon. */
function system(process: Process): Module {
  const bytes = (text: string) => new Bytes(Array.from(bytesOf(text), (byte) => String.fromCharCode(byte)).join(''));
  return moduleOf(
    '_system',
    {},
    {
      run: async ([argv, input = null, keeps = false, cwd = null, env = null]) => {
        const words = (argv as List).items.map(String);
        const own = {
          ...(input === null ? {} : { stdin: new TextInput(input instanceof Bytes ? input.text : String(input)) }),
          ...(cwd === null ? {} : { cwd: absolute(process, String(cwd)) }),
          ...(env instanceof Dict
            ? { env: Object.fromEntries([...env.entries.values()].map(([key, value]) => [String(key), String(value)])) }
            : {}),
        };
        const found = words[0]?.includes('/')
          ? lookup(process.machine, absolute(process, words[0])) !== undefined
          : (await process.capture(['/bin/sh', '-c', 'command -v "$0"', words[0] ?? ''])).status === 0;
        if (!found) return raise('FileNotFoundError', 2n, 'No such file or directory', words[0] ?? '');
        if (!keeps) return new Tuple([BigInt(await process.run(words, own)), bytes(''), bytes('')]);
        const { status, stdout, stderr } = await process.capture(words, own);
        return new Tuple([BigInt(status > 128 ? 128 - status : status), bytes(stdout), bytes(stderr)]);
      },
      word: () => process.transact((world) => BigInt(randomWord(world) >>> 0)),
      digest: ([name, data]) => {
        const { text } = data as Bytes;
        return digests[`${name}sum`]?.(Uint8Array.from(text, (byte) => byte.charCodeAt(0))) ?? null;
      },
      base64: ([data]) => new Bytes(btoa((data as Bytes).text)),
      unbase64: ([data]) => new Bytes(atob(data instanceof Bytes ? data.text : String(data))),
      connect: async ([address, port, patience = null]) => {
        const wait = patience === null ? undefined : Number(patience) * 1000;
        const { kind } = await openConnection(process, String(address), Number(port), 'tcp', wait);
        return entryOf({ connected: 0n, refused: 111n, timeout: 110n }, kind as string) ?? 113n;
      },
      hostname: () => process.machine.hostname,
      terminal: () => new Tuple([BigInt(process.tty?.columns ?? 80), BigInt(process.tty?.rows ?? 24)]),
      secret: async ([prompt = 'Password: ']) => {
        await process.stderr.write(String(prompt));
        process.tty?.setEcho(false);
        const terminal = process.tty ? await openInput(process, '/dev/tty') : process.stdin;
        const line = await terminal.readLine();
        process.tty?.setEcho(true);
        await process.stderr.write('\n');
        return line ?? '';
      },
    },
  );
}

/** Modules that aren't written in Python, by name. */
export function nativeModules(
  process: Process,
  python: Interpreter,
  argv: readonly string[],
): Map<string, () => Module> {
  return new Map<string, () => Module>([
    ['sys', () => sys(process, python, argv)],
    ['os', () => os(process)],
    ['os.path', () => path(process)],
    ['posixpath', () => path(process)],
    ['time', () => time(process)],
    ['math', math],
    ['json', () => json(python)],
    ['re', () => regular(python)],
    ['_system', () => system(process)],
    ['_types', containers],
  ]);
}
