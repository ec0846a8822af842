import { entryOf, setEntry } from '../../kernel/records';
import { byteLength } from '../../machine/bytes';
import { baseName, exists, FileError, normalizePath, parentPath, readFile, writeFile } from '../../machine/files';
import { md5 } from '../../machine/md5';
import { mayAccess } from '../../machine/selinux/access';
import { hasRoom } from '../../storage/full-disk';
import { escapeHtml, html, htmlDocument } from '../html';
import { Exit, type Functions, PHP_VERSION, type PhpFunction, type Script } from './script';
import { compile } from './statement';
import { isArray, joined, listOf, number, PhpError, text, truth, type Value } from './value';

const pathIn = ({ cwd }: Script, name: Value | undefined) => normalizePath(text(name), cwd);

function withFile<T>(
  script: Script,
  caller: string,
  name: Value | undefined,
  access: 'read' | 'write',
  use: (path: string) => T,
): T | false {
  const path = pathIn(script, name);
  const object = access === 'write' && !exists(script.machine, path) ? parentPath(path) : path;
  try {
    if (script.worker && !mayAccess(script.worker, object, access)) throw new FileError('EACCES', path);
    return use(path);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return script.warn(`${caller}(${text(name)}): Failed to open stream: ${error.text}`);
  }
}

const contents = (script: Script, caller: string, name: Value | undefined) =>
  withFile(script, caller, name, 'read', (path) => readFile(script.machine, path, script.account));

const including =
  (how: string): PhpFunction =>
  (script, name) => {
    const path = pathIn(script, name);
    if (how.endsWith('_once') && script.included.has(path)) return true;
    const source = contents(script, how, name);
    if (source === false) {
      if (how.startsWith('include')) return false;
      throw new PhpError(
        `Uncaught Error: Failed opening required '${text(name)}' (include_path='.:/usr/share/pear:/usr/share/php')`,
      );
    }
    script.included.add(path);
    script.spend(source.length / 10);
    return script.within(path, script.variables, () => compile(source)(script)?.value ?? 1);
  };

/** Where each letter's digits stand in an ISO time. */
const DATE_PARTS: Readonly<Record<string, number[]>> = {
  Y: [0, 4],
  y: [2, 4],
  m: [5, 7],
  d: [8, 10],
  H: [11, 13],
  i: [14, 16],
  s: [17, 19],
};

function date(script: Script, format?: Value, seconds?: Value): string {
  const iso: string = new Date(seconds == null ? script.now : number(seconds) * 1000).toJSON() ?? '';
  return text(format).replace(/\\(.)|[a-z]/gi, (letter, escaped?: string) => {
    if (escaped) return escaped;
    const part = entryOf(DATE_PARTS, letter);
    if (!part) throw new PhpError(`date(): "${letter}" is not simulated`);
    return iso.slice(...part);
  });
}

function phpinfo(script: Script): Value {
  const server = script.superglobals.get('$_SERVER');
  const rows = [
    ['System', `Linux ${script.machine.hostname}`],
    ['Server API', script.request ? 'FPM/FastCGI' : 'Command Line Interface'],
    ['Modules', [...script.extensions].join(', ')],
    ...script.settings,
    ...[...(isArray(server) ? server : [])].map(([name, value]) => [`$_SERVER['${name}']`, text(value)]),
  ];
  const page = html`<h1>PHP Version ${PHP_VERSION}</h1>
<table>${rows.map(([name, value]) => html`<tr><th>${name}</th><td>${value}</td></tr>\n`)}</table>`;
  script.write(
    script.request
      ? htmlDocument(
          `PHP ${PHP_VERSION} - phpinfo()`,
          'body{font:13px sans-serif}th{background:#ccf;text-align:left}',
          page,
        )
      : `phpinfo()\nPHP Version => ${PHP_VERSION}\n\n${rows.map((row) => `${row.join(' => ')}\n`).join('')}`,
  );
  return true;
}

const ofText =
  (change: (text: string) => Value): PhpFunction =>
  (_, value) =>
    change(text(value));

/** The functions that configuration files and test pages use. */
export const standard: Functions = {
  ...Object.fromEntries(['include', 'include_once', 'require', 'require_once'].map((how) => [how, including(how)])),
  print(script, value) {
    script.write(text(value));
    return 1;
  },
  exit(script, value) {
    if (typeof value === 'number') script.exitStatus = value & 255;
    else script.write(text(value));
    throw new Exit();
  },
  define(script, name, value = null) {
    if (script.constants.has(text(name))) return script.warn(`Constant ${text(name)} already defined`);
    script.constants.set(text(name), value);
    return true;
  },
  ini_set({ settings }, name, value) {
    const before = settings.get(text(name)) ?? false;
    settings.set(text(name), text(value));
    return before;
  },
  header(script, line) {
    const [, name, value = ''] = /^([\w-]+):\s*(.*)/.exec(text(line)) ?? [];
    if (name)
      setEntry(
        script.headers,
        name.toLowerCase().replace(/\b\w/g, (first) => first.toUpperCase()),
        value,
      );
    if (script.headers.Location && script.status === 200) script.status = 302;
    script.status = Number(/^HTTP\S+ (\d{3})/.exec(text(line))?.[1] ?? script.status);
    return null;
  },
  http_response_code(script, status) {
    const before = script.status;
    script.status = number(status) || before;
    return before;
  },
  file_put_contents: (script, name, data, flags) =>
    withFile(script, 'file_put_contents', name, 'write', (path) => {
      const append = flags === script.constants.get('FILE_APPEND');
      script.spend(100);

      const bytes = byteLength(text(data));
      const fits = hasRoom(script.machine, path, text(data), append);
      writeFile(script.machine, path, fits ? text(data) : '', { as: script.account, time: script.now, append });
      if (fits) return bytes;
      return script.warn(`file_put_contents(): Write of ${bytes} bytes failed with errno=28 No space left on device`);
    }),
  file_get_contents: (script, name) => contents(script, 'file_get_contents', name),
  file_exists: (script, name) => exists(script.machine, pathIn(script, name)),
  defined: (script, name) => script.constants.has(text(name)),
  function_exists: (script, name) => script.functions.has(text(name).toLowerCase()),
  extension_loaded: (script, name) => script.extensions.has(text(name)),
  gethostname: (script) => script.machine.hostname,
  phpversion: () => PHP_VERSION,
  phpinfo,
  date,
  time: (script) => Math.floor(script.now / 1000),
  count: (_, array) => (isArray(array) ? array.size : 0),
  implode: (_, between, array) => joined(isArray(array) ? [...array.values()].map(text) : [], text(between)),
  explode: (_, between, whole) => listOf(text(whole).split(text(between))),
  str_replace: (_, from, to, whole) => joined(text(whole).split(text(from)), text(to)),
  str_contains: (_, whole, part) => text(whole).includes(text(part)),
  intval: (_, value) => Math.trunc(number(value)),
  floatval: (_, value) => number(value),
  boolval: (_, value) => truth(value),
  strval: ofText(String),
  strlen: ofText(byteLength),
  strtolower: ofText((each) => each.toLowerCase()),
  strtoupper: ofText((each) => each.toUpperCase()),
  trim: ofText((each) => each.trim()),
  htmlspecialchars: ofText(escapeHtml),
  basename: ofText(baseName),
  dirname: ofText(parentPath),
  md5: ofText(md5),
};
