import { findUser } from '../../machine/accounts';
import { profileOf } from '../../machine/distribution/profile';
import { exists, normalizePath, peekInode } from '../../machine/files';
import { mayAccess, mayConnect, type Subject } from '../../machine/selinux/access';
import { strftime } from '../../machine/strftime';
import { inPrefix, parseCidr } from '../../network/addresses';
import type { HttpRequest, HttpResponder, HttpResponse } from '../../network/http';
import { writeOrDrop } from '../../storage/full-disk';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { forward, inOrder } from '../frontend/proxy';
import { accepts, receiver, remember } from '../frontend/server';
import { type NginxConfig, named, patternOf } from './config';
import type { SIMULATED_VARIABLES } from './references';
import type { Directive } from './syntax';

const REASONS: Readonly<Record<number, string>> = {
  200: 'OK',
  301: 'Moved Permanently',
  302: 'Moved Temporarily',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Not Allowed',
  500: 'Internal Server Error',
  502: 'Bad Gateway',
  503: 'Service Temporarily Unavailable',
};
const TYPES = new Map(
  Object.entries({ html: 'text/html', htm: 'text/html', txt: 'text/plain', css: 'text/css', json: 'application/json' }),
);

function answer(machine: Machine, status: number, body?: string, headers: Record<string, string> = {}): HttpResponse {
  const reason = REASONS[status] ?? '';
  const title = `${status} ${reason}`;
  const text =
    body ??
    `<html>\r\n<head><title>${title}</title></head>\r\n<body>\r\n<center><h1>${title}</h1></center>\r\n<hr><center>${profileOf(machine).nginx.product}</center>\r\n</body>\r\n</html>\r\n`;
  return {
    status,
    reason,
    headers: {
      'Content-Type': 'text/html',
      'Content-Length': String(new TextEncoder().encode(text).length),
      ...headers,
    },
    body: text,
  };
}

export const respond: HttpResponder = (world, name, request) => {
  const found = receiver<NginxConfig>(world, name, request);
  if (!found) return null;
  const exchange = new Exchange(world, found.machine, found.pid, found.config, request);
  const response = exchange.respond();
  const added = response.status < 400 ? exchange.headers('add_header') : {};
  const { client, method, path, headers } = request;
  const date = strftime('%d/%b/%Y:%T %z', world.epoch + world.now);
  exchange.log(
    'access',
    `${client} - - [${date}] "${method} ${path} HTTP/1.1" ${response.status} ${response.body.length} "-" "${headers['User-Agent'] ?? '-'}" "${headers['X-Forwarded-For'] ?? '-'}"`,
  );
  return { ...response, headers: { ...response.headers, ...added, Server: profileOf(found.machine).nginx.product } };
};

/** One request, with the location, server and http blocks that apply to it. */
class Exchange {
  readonly #uri: string;
  readonly #host: string;
  readonly #location: Directive | undefined;
  readonly #scopes: Directive[][];

  constructor(
    readonly world: World,
    readonly machine: Machine,
    readonly pid: number,
    readonly config: NginxConfig,
    readonly request: HttpRequest,
  ) {
    const path = request.path.replace(/\?.*/, '');
    this.#uri = normalizePath(path).replace(/(?<!\/)$/, path.endsWith('/') ? '/' : '');
    this.#host = request.host.replace(/:\d+$/, '');
    const site = this.#site();
    this.#location = this.#locate(named(site, 'location'));
    this.#scopes = [this.#location?.block ?? [], site, config.http];
  }

  #site(): Directive[] {
    const { request } = this;
    const listening = this.config.sites.filter(({ listen }) => listen.some((each) => accepts(each, request)));
    const exact = listening.filter(({ listen }) =>
      listen.some(({ address, port }) => address === request.address && port === request.port),
    );
    const sites = exact.length > 0 ? exact : listening;
    const fits = (name: string) => name === this.#host || (name.startsWith('*.') && this.#host.endsWith(name.slice(1)));
    const site =
      sites.find(({ directives }) => named(directives, 'server_name').some(({ values }) => values.some(fits))) ??
      sites.find(({ listen }) => listen.some((each) => each.isDefault && accepts(each, request))) ??
      sites[0];
    return site?.directives ?? [];
  }

  #locate(locations: Directive[]): Directive | undefined {
    const text = ({ values }: Directive) => values.at(-1) ?? '';
    const [longest] = locations
      .filter((each) => (each.values.length === 1 || each.values[0] === '^~') && this.#uri.startsWith(text(each)))
      .sort((a, b) => text(b).length - text(a).length);
    const patterns = longest?.values[0] === '^~' ? [] : locations.filter(({ values }) => values[0]?.startsWith('~'));
    return (
      locations.find((each) => each.values[0] === '=' && text(each) === this.#uri) ??
      patterns.find(({ values }) => patternOf(values)?.test(this.#uri)) ??
      longest
    );
  }

  /** The directives of the innermost block that has any of these names. */
  #inherited(...names: string[]): Directive[] {
    return (
      this.#scopes.map((scope) => scope.filter(({ name }) => names.includes(name))).find((found) => found.length > 0) ??
      []
    );
  }

  #values = (name: string) => this.#inherited(name)[0]?.values;

  #expand(text: string): string {
    const { request } = this;
    const variables = new Map(
      Object.entries({
        uri: this.#uri,
        request_uri: request.path,
        host: this.#host,
        http_host: request.host,
        hostname: this.machine.hostname,
        scheme: 'http',
        remote_addr: request.client,
        server_addr: request.address,
        server_port: String(request.port),
        proxy_add_x_forwarded_for: [request.headers['X-Forwarded-For'] ?? [], request.client].flat().join(', '),
      } satisfies Record<(typeof SIMULATED_VARIABLES)[number], string>),
    );
    return text.replace(/\$\{?(\w+)\}?/g, (whole, name: string) => variables.get(name) ?? whole);
  }

  headers(directive: string): Record<string, string> {
    return Object.fromEntries(
      this.#inherited(directive).map(({ values: [name = '', value = ''] }) => [name, this.#expand(value)]),
    );
  }

  log(file: 'access' | 'error', line: string): void {
    const time = this.world.epoch + this.world.now;
    const text =
      file === 'error'
        ? `${strftime('%Y/%m/%d %T', time)} [error] ${this.pid}#${this.pid}: ${line}, client: ${this.request.client}`
        : line;
    if (exists(this.machine, '/var/log/nginx'))
      writeOrDrop(this.machine, `/var/log/nginx/${file}.log`, `${text}\n`, { time, append: true });
  }

  respond(): HttpResponse {
    const [code, text] = this.#values('return') ?? [];
    if (code !== undefined) {
      const status = Number(code) || 302;
      if (status >= 300 && status < 400)
        return answer(this.machine, status, undefined, { Location: this.#expand(text ?? code) });
      return answer(this.machine, status, text === undefined ? undefined : this.#expand(text));
    }
    const access = this.#inherited('allow', 'deny').find(({ values: [value = ''] }) => {
      const range = parseCidr(value);
      return value === 'all' || (range !== null && inPrefix(this.request.client, range.address, range.prefix));
    });
    if (access?.name === 'deny') return this.#refuse(403, 'access forbidden by rule');
    if (this.#values('stub_status'))
      return answer(
        this.machine,
        200,
        'Active connections: 1 \nserver accepts handled requests\n 1 1 1 \nReading: 0 Writing: 1 Waiting: 0 \n',
        { 'Content-Type': 'text/plain' },
      );
    const [url] = this.#values('proxy_pass') ?? [];
    return url === undefined ? this.#serve() : this.#pass(url);
  }

  get #subject(): Subject {
    return { world: this.world, machine: this.machine, pid: this.pid, domain: 'httpd_t' };
  }

  #refuse(status: number, why: string): HttpResponse {
    this.log('error', why);
    return answer(this.machine, status);
  }

  #pass(url: string): HttpResponse {
    const { request, config, machine } = this;
    const [, name = '', prefix] = /^http:\/\/([^/]+)(\/.*)?$/.exec(url) ?? [];
    const upstream = config.upstreams.find((each) => each.name === name);
    const members = upstream ? inOrder(upstream.members, upstream.byClient ? request : upstream.turn++) : [];
    remember(machine, this.pid, config);
    const path =
      prefix === undefined ? request.path : prefix + request.path.slice(this.#location?.values.at(-1)?.length);
    const own = this.headers('proxy_set_header');
    for (const member of members) {
      const isAllowed = mayConnect(this.#subject, member.port, 'httpd_can_network_connect');
      const response =
        isAllowed &&
        forward(this.world, machine.name, member, {
          ...request,
          path,
          host: own.Host ?? name,
          headers: { ...request.headers, ...own },
        });
      if (response) return response;
      this.log(
        'error',
        `connect() to ${member.address}:${member.port} failed${isAllowed ? '' : ' (13: Permission denied)'} while connecting to upstream`,
      );
    }
    return answer(this.machine, 502);
  }

  #serve(): HttpResponse {
    const [alias] = this.#values('alias') ?? [];
    const root = normalizePath(this.#values('root')?.[0] ?? 'html', '/usr/share/nginx');
    const pathOf = (uri: string) =>
      alias === undefined ? root + uri : alias + uri.slice(this.#location?.values.at(-1)?.length);
    const tries = this.#values('try_files')?.map((each) => this.#expand(each)) ?? [this.#uri];
    const uri = tries.find((each) => !each.startsWith('=') && exists(this.machine, pathOf(each))) ?? tries.at(-1) ?? '';
    if (uri.startsWith('=')) return answer(this.machine, Number(uri.slice(1)) || 500);
    let path = pathOf(uri);
    if (peekInode(this.machine, path)?.kind === 'directory') {
      if (!uri.endsWith('/'))
        return answer(this.machine, 301, undefined, { Location: `http://${this.request.host}${uri}/` });
      const index = (this.#values('index') ?? ['index.html']).find((name) => exists(this.machine, path + name));
      if (index === undefined) return this.#refuse(403, `directory index of "${path}" is forbidden`);
      path += index;
    }
    const file = peekInode(this.machine, path);
    if (file?.kind !== 'file') return this.#refuse(404, `open() "${path}" failed (2: No such file or directory)`);
    const worker = findUser(this.machine, profileOf(this.machine).nginx.user);
    const readBit = file.uid === worker?.uid ? 0o400 : file.gid === worker?.gid ? 0o040 : 0o004;
    if ((file.mode & readBit) === 0 || !mayAccess(this.#subject, path, 'read'))
      return this.#refuse(403, `open() "${path}" failed (13: Permission denied)`);
    if (!['GET', 'HEAD'].includes(this.request.method)) return answer(this.machine, 405);
    return answer(this.machine, 200, file.content, {
      'Content-Type': TYPES.get(path.replace(/.*\./, '')) ?? 'application/octet-stream',
    });
  }
}
