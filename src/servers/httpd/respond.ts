import { recover } from '../../kernel/expected-errors';
import { entryOf } from '../../kernel/records';
import { notSimulated } from '../../kernel/support';
import { traceRefused, untraced } from '../../kernel/trace';
import { findUser } from '../../machine/accounts';
import { byteLength } from '../../machine/bytes';
import { profileOf } from '../../machine/distribution/profile';
import { baseName, FileError, peekInode, readFile, stat } from '../../machine/files';
import { mayAccess, type Subject } from '../../machine/selinux/access';
import { strftime } from '../../machine/strftime';
import type { HttpRequest, HttpResponse } from '../../network/http';
import { resolveHost } from '../../network/resolve';
import { listenerAt } from '../../network/sockets';
import { fnmatch } from '../../shell/fnmatch';
import { LenientRegExp } from '../../text/regex/bounded-regexp';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { mediaType, pathOf, REASONS } from '../html';
import { refusingModule } from './access';
import type { Host, HttpdConfig, Section } from './config';
import { appendLog, errorLog, logPath, underRoot } from './log';
import { errorPage, indexPage, statusPage } from './pages';
import { type Relayed, toFastCgi, toHttp } from './proxy';
import { targetOf } from './redirects';
import { configOf } from './server';
import { chooseHost } from './virtual-hosts';

/** One request on its way through the server. */
interface Exchange {
  readonly world: World;
  readonly machine: Machine;
  readonly config: HttpdConfig;
  readonly host: Host;
  readonly request: HttpRequest;
  readonly pid: number;
  /** Path without query, decoded. */
  readonly path: string;
}

/** Answers a request to the server's socket, and logs it. */
export function respond(world: World, machineName: string, request: HttpRequest): HttpResponse | null {
  const machine = world.machines[machineName];
  const socket = machine && listenerAt(machine, request.address, request.port, 'tcp');
  const config = machine && socket && configOf(machine, socket.pid);
  if (!machine || !socket || !config) return null;
  // A stopped server takes connections and says nothing.
  if (machine.processes[socket.pid]?.state === 'T') return null;
  const host = chooseHost(config, request, (name) => untraced(() => resolveHost(world, machine.name, name)));
  const path = pathOf(request);
  const sections = config.sections.filter(({ virtual }) => virtual === undefined || config.virtual[virtual] === host);
  const exchange: Exchange = { world, machine, config: { ...config, sections }, host, request, pid: socket.pid, path };
  const response = withHeaders(exchange, answer(exchange));
  logAccess(exchange, response);
  return response;
}

function answer(exchange: Exchange): HttpResponse {
  const { config, host, path, request } = exchange;
  for (const redirect of host.redirects) {
    const [, , status] = redirect;
    const target = targetOf(redirect, path);
    if (target === undefined) continue;
    return status < 400
      ? moved(exchange, target, status)
      : page(status, errorPage(exchange.machine, request, status, null));
  }
  const places = config.sections.filter((section) => locates(section, path));
  const handler = places.findLast((section) => section.handler !== null)?.handler ?? null;
  const file = filePath(exchange);
  const [prefix = '', behind = '!'] = host.proxies?.find(([from]) => path.startsWith(from)) ?? [];
  const refusing = refusingModule(behind === '!' ? [...directories(config, file), ...places] : places, request);
  if (refusing) {
    traceRefused('page.denied', exchange.machine.name, path, request.client);
    const code = refusing === 'authz_core' ? 'AH01630' : 'AH01797';
    note(exchange, `${refusing}:error`, `${code}: client denied by server configuration: ${file}`);
    return failure(exchange, 403);
  }
  if (behind !== '!')
    return relay(exchange, toHttp(subjectOf(exchange), behind + request.path.slice(prefix.length), request));
  if (handler === 'server-status' || handler === 'server-info')
    return page(200, statusPage(exchange.world, exchange.machine, exchange.pid, request));
  if (!['GET', 'HEAD', 'POST', 'OPTIONS'].includes(request.method)) return failure(exchange, 405);
  if (file.includes('/cgi-bin/') && peekInode(exchange.machine, file)?.kind === 'file')
    return page(501, `${notSimulated('running a CGI script', 'a PHP page')}\n`);
  return fromFile(exchange, file);
}

function relay(exchange: Exchange, relayed: Relayed): HttpResponse {
  if (typeof relayed !== 'string') return relayed;
  note(exchange, 'proxy:error', relayed);
  return failure(exchange, 503);
}

/** What a FastCGI server makes of a file; undefined: none is to handle it. */
function fromScript(exchange: Exchange, file: string): HttpResponse | undefined {
  const { world, machine, config, host, path, request } = exchange;
  const handler = directories(config, file).findLast((section) => section.handler !== null)?.handler;
  if (!handler?.startsWith('proxy:')) return undefined;
  const script = {
    file,
    name: path.endsWith('/') ? path + baseName(file) : path,
    root: underRoot(config, host.documentRoot),
  };
  return relay(exchange, toFastCgi(world, machine, handler, { ...request, script }));
}

function locates(section: Section, path: string): boolean {
  if (section.kind === 'location')
    return section.path === '/' || path === section.path || path.startsWith(`${section.path}/`);
  return section.kind === 'location-match' && new LenientRegExp(section.path).test(path);
}

/** Each part of a directory's path may have wildcards. */
function isBelow(file: string, directory: string): boolean {
  const parts = file.split('/');
  return directory.split('/').every((pattern, at) => at < parts.length && fnmatch(pattern, parts[at] ?? ''));
}

/** Sections of the directories above a file, the outermost first. */
function directories(config: HttpdConfig, file: string): Section[] {
  const name = file.slice(file.lastIndexOf('/') + 1);
  const fits = (section: Section) => {
    if (section.kind === 'files') return fnmatch(section.path, name);
    if (section.kind === 'files-match') return new LenientRegExp(section.path).test(name);
    return section.kind === 'directory' && (section.path === '/' || isBelow(file, section.path));
  };
  const order = (section: Section) => (section.kind === 'directory' ? section.path.length : 10_000);
  return config.sections.filter(fits).sort((first, second) => order(first) - order(second));
}

/** Where the host keeps what a path names. */
function filePath({ host, config, path }: Exchange): string {
  for (const [from, to] of host.aliases) {
    if (path === from || path.startsWith(from.endsWith('/') ? from : `${from}/`))
      return underRoot(config, to) + path.slice(from.length);
  }
  const root = underRoot(config, host.documentRoot);
  return `${root}${path}`.replace(/\/+/g, '/');
}

const subjectOf = ({ world, machine, pid }: Exchange): Subject => ({ world, machine, pid, domain: 'httpd_t' });

function fromFile(exchange: Exchange, file: string): HttpResponse {
  const { machine, config, host, path } = exchange;
  if (peekInode(machine, file)?.kind === 'file' && !mayAccess(subjectOf(exchange), file, 'read')) {
    const uri = path.endsWith('/') ? path + baseName(file) : path;
    note(
      exchange,
      'core:error',
      `(13)Permission denied: AH00035: access to ${uri} denied (filesystem path '${file}') because search permissions are missing on a component of the path`,
    );
    return failure(exchange, 403);
  }
  const made = fromScript(exchange, file);
  if (made) return made;
  const user = findUser(machine, config.user);
  const as = { uid: user?.uid ?? 48, gid: user?.gid ?? 48, groups: [] };
  try {
    const inode = stat(machine, file, { as });
    if (inode.kind !== 'directory') return content(exchange, file, readFile(machine, file, as), inode.mtime);
    if (!path.endsWith('/')) return moved(exchange, `${path}/`, 301);
    const index = host.directoryIndex.find((name) => readable(machine, `${file}/${name}`, as));
    if (index !== undefined) return fromFile(exchange, `${file}/${index}`.replace(/\/+/g, '/'));
    if (listsDirectories(exchange, file)) {
      if (mayAccess(subjectOf(exchange), file, 'read')) return page(200, indexPage(path, inode));
      note(exchange, 'autoindex:error', `(13)Permission denied: AH01275: Can't open directory for index: ${file}`);
      return failure(exchange, 403);
    }
    traceRefused('page.no-index', machine.name, file);
    note(
      exchange,
      'autoindex:error',
      `AH01276: Cannot serve directory ${file}: No matching DirectoryIndex (${host.directoryIndex.join(',')}) found, and server-generated directory index forbidden by Options directive`,
    );
    return failure(exchange, 403);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    traceRefused(error.code === 'EACCES' ? 'page.permissions' : 'page.missing', machine.name, file, config.user);
    if (error.code !== 'EACCES') return failure(exchange, 404);
    note(exchange, 'core:error', `(13)Permission denied: AH00132: file permissions deny server access: ${file}`);
    return failure(exchange, 403);
  }
}

function readable(machine: Machine, path: string, as: { uid: number; gid: number; groups: number[] }): boolean {
  return recover(FileError, false, () => stat(machine, path, { as }).kind === 'file');
}

function listsDirectories({ config, path }: Exchange, file: string): boolean {
  const sections = [...directories(config, file), ...config.sections.filter((section) => locates(section, path))];
  let on = false;
  for (const { options } of sections) {
    for (const option of options ?? []) {
      if (/^\+?Indexes$/i.test(option) || /^All$/i.test(option)) on = true;
      else if (/^-Indexes$/i.test(option) || /^None$/i.test(option)) on = false;
    }
    if (options && !options.some((option) => /^[+-]/.test(option)))
      on = options.some((each) => /^(Indexes|All)$/i.test(each));
  }
  return on;
}

function content(exchange: Exchange, file: string, body: string, mtime: number): HttpResponse {
  const type = mediaType(file);
  const size = byteLength(body);
  const headers: Record<string, string> = {
    'Last-Modified': new Date(mtime).toUTCString(),
    ETag: `"${size.toString(16)}-${Math.round(mtime * 1000).toString(16)}"`,
    'Accept-Ranges': 'bytes',
    'Content-Length': String(size),
    ...(type === undefined ? {} : { 'Content-Type': type }),
  };
  return { status: 200, reason: REASONS[200] ?? 'OK', headers, body: exchange.request.method === 'HEAD' ? '' : body };
}

function page(status: number, body: string, more: Record<string, string> = {}): HttpResponse {
  const headers = {
    ...more,
    'Content-Length': String(byteLength(body)),
    'Content-Type': 'text/html; charset=iso-8859-1',
  };
  return { status, reason: REASONS[status] ?? 'OK', headers, body };
}

function moved(exchange: Exchange, to: string, status: number): HttpResponse {
  const location = /^\w+:\/\//.test(to) ? to : `http://${exchange.request.host}${to}`;
  return page(status, errorPage(exchange.machine, exchange.request, status, location), { Location: location });
}

/** An error's page: what `ErrorDocument` names, else the server's own. */
function failure(exchange: Exchange, status: number): HttpResponse {
  const { config, machine, request, path } = exchange;
  const sections = config.sections.filter((section) => section.path === '/' || locates(section, path));
  const wanted = sections.findLast((section) => entryOf(section.errorDocuments, String(status)) !== undefined);
  const document = entryOf(wanted?.errorDocuments, String(status));
  if (document?.startsWith('/') && path !== document) {
    const inner = untraced(() => answer({ ...exchange, path: document }));
    if (inner.status === 200) return { ...inner, status, reason: REASONS[status] ?? '' };
  } else if (document !== undefined && !document.startsWith('http')) return page(status, document);
  return page(status, errorPage(machine, request, status, null));
}

function withHeaders({ world, machine, request }: Exchange, response: HttpResponse): HttpResponse {
  const date = new Date(world.epoch + world.now).toUTCString();
  const headers = { Date: date, Server: profileOf(machine).httpd.product, ...response.headers };
  return { ...response, headers, body: request.method === 'HEAD' ? '' : response.body };
}

function note({ world, machine, config, pid, request }: Exchange, module: string, text: string): void {
  errorLog(world, machine, config, pid, module, `[client ${request.client}:${40_000 + (pid % 20_000)}] ${text}`);
}

function logAccess({ world, machine, config, host, request }: Exchange, response: HttpResponse): void {
  const stamp = strftime('%d/%b/%Y:%T %z', world.epoch + world.now);
  const size = response.headers['Content-Length'] ?? '-';
  const common = `${request.client} - - [${stamp}] "${request.method} ${request.path} HTTP/1.1" ${response.status} ${size}`;
  const agent = request.headers['User-Agent'] ?? '-';
  for (const [path, format] of host.customLogs) {
    const line = format === 'combined' || format.includes('User-agent') ? `${common} "-" "${agent}"` : common;
    appendLog(world, machine, logPath(config, path), line);
  }
}
