import { notSimulated } from '../../kernel/support';
import { readFileIfThere } from '../../machine/files';
import { isAddress } from '../../network/addresses';
import { resolveHost } from '../../network/resolve';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Member } from '../frontend/proxy';
import { type Endpoint, type Settings, StartError } from '../frontend/server';
import { globalArgumentProblem, proxyArgumentProblem } from './arguments';
import { bindProblem, unsimulatedBindOptions } from './bind-options';
import { type HeaderRule, parseHeaderRule } from './headers';
import { globalProblem, isKeyword, proxyProblem, suggestion } from './keywords';
import { removalNotice } from './removed-keywords';
import { serverOptionProblem, takesValue } from './server-options';
import { isUnchecked } from './tuning';
import { integerOf, millisOf } from './values';

export interface Server extends Member {
  name: string;
  check: { port: number; interval: number; rise: number; fall: number } | null;
  isUp: boolean;
  /** Checks in a row that spoke against `isUp`. */
  contrary: number;
}

export interface ProxySection {
  kind: 'defaults' | 'frontend' | 'backend' | 'listen';
  name: string;
  mode: string;
  balance: string;
  binds: Endpoint[];
  acls: { name: string; test: string; values: string[] }[];
  routes: { backend: string; conditions: string[] }[];
  defaultBackend: string | null;
  httpCheck: { method: string; path: string } | null;
  expectedStatus: number | null;
  redispatch: boolean;
  forwardFor: boolean;
  headerRules?: HeaderRule[];
  statsUri: string | null;
  statsLogin: string | null;
  serverDefaults: string[];
  servers: Server[];
  turn: number;
}

export interface HaproxyConfig extends Settings {
  proxies: ProxySection[];
  hasStatsSocket?: boolean;
  /** A real HAProxy might refuse one of the values. */
  hasUnchecked?: boolean;
}

const has = (words: string, word: string) => words.split(/\s+/).includes(word);

/** Tuning that changes nothing that can be seen here. */
const HARMLESS = 'log log-format log-tag maxconn fullconn timeout retries backlog description id hash-type compression';
const HARMLESS_GLOBAL =
  'log chroot maxconn user group uid gid daemon master-worker nbthread node description ca-base crt-base spread-checks ulimit-n quiet';
const HARMLESS_OPTIONS = `httplog tcplog dontlognull http-server-close httpclose http-keep-alive tcpka clitcpka srvtcpka abortonclose
  log-health-checks logasap contstats dontlog-normal log-separate-errors`;
const ACL_TESTS = ['path', 'path_beg', 'path_end', 'hdr(host)', 'hdr_beg(host)', 'hdr_end(host)', 'src'];

const NO_DEFAULTS: ProxySection = {
  kind: 'defaults',
  name: '',
  mode: 'tcp',
  balance: 'roundrobin',
  binds: [],
  acls: [],
  routes: [],
  defaultBackend: null,
  httpCheck: null,
  expectedStatus: null,
  redispatch: false,
  forwardFor: false,
  statsUri: null,
  statsLogin: null,
  serverDefaults: [],
  servers: [],
  turn: 0,
};

export const alert = (machine: Machine, text: string) => `[ALERT]    (${machine.nextPid - 1}) : ${text}`;

/** How each of HAProxy's parsers introduces its complaint about a line. */
const INTRODUCTIONS = {
  proxy: (place: string) => `parsing [${place}] : `,
  file: (place: string) => `parsing [${place}]: `,
  server: (place: string) => `[${place}] : `,
  misplacedServer: (place: string) => `[${place}] : parsing [${place}] : `,
};

/** A line that can't be used. */
class LineError extends Error {
  constructor(
    message: string,
    readonly parser: keyof typeof INTRODUCTIONS,
  ) {
    super(message);
  }
}

/** HAProxy reads no further. */
class FinalError extends LineError {}

function wrong(message: string, parser: LineError['parser'] = 'proxy'): never {
  throw new LineError(message, parser);
}

const NEGATABLE = /^(option|log|busy-polling|set-dumpable|strict-limits|insecure-fork-wanted|numa-cpu-mapping)$/;
const NEGATION =
  'negation/default currently supported only for options, log, busy-polling, set-dumpable, strict-limits, insecure-fork-wanted and numa-cpu-mapping.';

export function readConfig(world: World, machine: Machine, path: string): HaproxyConfig {
  const text = readFileIfThere(machine, path);
  if (text === undefined)
    throw new StartError(
      alert(machine, `config : Cannot open configuration file/directory ${path} : No such file or directory`),
    );
  const reader = new Reader(world, machine, path);
  const problems: string[] = [];
  const summary = `Error(s) found in configuration file : ${path}`;
  const fail = (lines: readonly string[]): never => {
    throw new StartError(lines.map((line) => alert(machine, `config : ${line}`)).join('\n'), reader.refused);
  };

  for (const [at, line] of text.split('\n').entries()) {
    const [keyword, ...words] = line.replace(/#.*/, '').match(/(?:\\.|\S)+/g) ?? [];
    const place = `${path}:${at + 1}`;
    if ((keyword === 'default' || keyword === 'no') && !NEGATABLE.test(words[0] ?? ''))
      problems.push(INTRODUCTIONS.file(place) + NEGATION);

    try {
      if (keyword !== undefined) reader.line(keyword, words, place);
    } catch (error) {
      if (!(error instanceof LineError)) throw error;
      problems.push(INTRODUCTIONS[error.parser](place) + error.message);
      if (error instanceof FinalError) fail([...problems, summary]);
    }
  }
  const { config } = reader;
  if (problems.length > 0) problems.push(summary);
  else problems.push(...config.proxies.flatMap((proxy) => missingBackends(config, proxy)));

  if (problems.length > 0) fail([...problems, 'Fatal errors found in configuration.']);
  if (reader.unresolved.length > 0) fail([...reader.unresolved, 'Failed to initialize server(s) addr.']);

  config.listen = config.proxies.flatMap(({ binds }) => binds);
  for (const { mode, name, binds } of config.proxies)
    if (mode === 'tcp' && binds.some(({ port }) => port !== 80))
      config.unsimulated.push(`traffic other than HTTP through HAProxy's ${name}`);
  return config;
}

/** The administration socket counts as a listener, and so does that of the master process under systemd. */
export const isIdle = ({ listen, hasStatsSocket }: HaproxyConfig): boolean => listen.length === 0 && !hasStatsSocket;

export const findBackend = ({ proxies }: HaproxyConfig, name: string) =>
  proxies.find((proxy) => proxy.name === name && proxy.kind !== 'frontend');

function missingBackends(config: HaproxyConfig, { name, defaultBackend, routes }: ProxySection): string[] {
  return [
    ['default_backend', defaultBackend] as const,
    ...routes.map(({ backend }) => ['use_backend', backend] as const),
  ].flatMap(([keyword, backend]) =>
    backend === null || findBackend(config, backend)
      ? []
      : `Proxy '${name}': unable to find required ${keyword}: '${backend}'.`,
  );
}

class Reader {
  readonly config: HaproxyConfig = { listen: [], pidFile: null, unsimulated: [], proxies: [] };
  /** Real settings that are not simulated and can't be left out. */
  readonly refused: string[] = [];
  /** The complaints about servers' names, which are looked up last. */
  readonly unresolved: string[] = [];
  #defaults = NO_DEFAULTS;
  #section: ProxySection | 'global' | 'other' | 'refused' | null = null;
  #place = '';

  constructor(
    readonly world: World,
    readonly machine: Machine,
    readonly path: string,
  ) {}

  line(keyword: string, words: string[], place: string): void {
    this.#place = place;
    const section = this.#section;
    if (keyword === 'global') this.#section = keyword;
    else if (keyword === 'defaults' || keyword === 'frontend' || keyword === 'backend' || keyword === 'listen')
      this.#begin(keyword, words);
    else if (has('peers resolvers userlist mailers cache program ring http-errors', keyword)) {
      this.#section = 'other';
      this.#lacks(`the section ${keyword}`);
    } else if (section === null) wrong(`unknown keyword '${keyword}' out of section.`, 'file');
    else if (section === 'refused') wrong("'listen' or 'defaults' expected.");
    else if (section === 'global') this.#global(keyword, words);
    else if (section !== 'other') this.#setting(section, keyword, words);
  }

  #lacks(what: string): void {
    this.config.unsimulated.push(`${what} in ${this.path}`);
  }

  #refuse(what: string): never {
    this.refused.push(what);
    wrong(notSimulated(what));
  }

  #begin(kind: ProxySection['kind'], [name = '', extra]: string[]): void {
    const proxy = {
      ...(JSON.parse(JSON.stringify(kind === 'defaults' ? NO_DEFAULTS : this.#defaults)) as ProxySection),
      kind,
      name,
    };
    this.#section = proxy;
    if (kind === 'defaults') this.#defaults = proxy;
    else if (name === '') throw new FinalError(`'${kind}' expects an <id> argument`, 'proxy');
    else if (extra === undefined) this.config.proxies.push(proxy);
    else {
      this.#section = 'refused';
      if (kind !== 'backend') wrong("please use the 'bind' keyword for listening addresses.");
    }
  }

  #check(problem: string | undefined): void {
    if (problem !== undefined) wrong(problem);
  }

  #global(keyword: string, words: string[]): void {
    this.#check(globalProblem(keyword, words) ?? globalArgumentProblem(this.machine, keyword, words));

    if (isUnchecked(keyword, words)) {
      this.config.hasUnchecked = true;
      this.#lacks(`checking the value of ${keyword}`);
    }

    if (keyword === 'stats' && words[0] === 'socket') this.config.hasStatsSocket = true;
    if (keyword === 'pidfile') this.config.pidFile = words[0] ?? '';
    else if (!has(HARMLESS_GLOBAL, keyword) && !/^(stats$|tune\.|ssl-)/.test(keyword)) this.#lacks(keyword);
  }

  #setting(proxy: ProxySection, keyword: string, words: string[]): void {
    this.#check(proxyProblem(keyword, words) ?? proxyArgumentProblem(keyword, words));

    const [first = '', ...rest] = words;
    switch (keyword) {
      case 'mode':
        proxy.mode = has('http tcp', first) ? first : wrong(`unknown proxy mode '${first}'.`);
        break;
      case 'balance':
        if (first === '') break;
        if (!/^(roundrobin|static-rr|leastconn|source|first|random|uri|url_param|hdr\(.*|rdp-cookie.*)$/.test(first))
          wrong(
            "balance only supports 'roundrobin', 'static-rr', 'leastconn', 'source', 'uri', 'url_param', 'hdr(name)' and 'rdp-cookie(name)' options.",
          );
        if (!has('roundrobin static-rr leastconn source first', first)) this.#lacks(`balance ${first}`);
        proxy.balance = first;
        break;
      case 'bind':
        this.#bind(proxy, first, rest);
        break;
      case 'default_backend':
        proxy.defaultBackend = first;
        break;
      case 'use_backend':
        this.#route(proxy, first, rest);
        break;
      case 'acl':
        if (rest[0] === 'src') this.#checkSources(first, rest.slice(1));
        if (!ACL_TESTS.includes(rest[0]?.toLowerCase() ?? '')) this.#lacks(`the ACL test ${rest[0]}`);
        proxy.acls.push({
          name: first,
          test: rest[0]?.toLowerCase() ?? '',
          values: rest.slice(1).filter((word) => word !== '-i'),
        });
        break;
      case 'option':
        this.#option(proxy, first, rest);
        break;
      case 'http-check':
        if (first === 'expect' && rest[0] === 'status' && /^\d+$/.test(rest[1] ?? ''))
          proxy.expectedStatus = Number(rest[1]);
        else if (first === 'send' && proxy.httpCheck) {
          if (rest.includes('meth')) proxy.httpCheck.method = rest[rest.indexOf('meth') + 1] ?? 'GET';
          if (rest.includes('uri')) proxy.httpCheck.path = rest[rest.indexOf('uri') + 1] ?? '/';
        } else this.#lacks(`http-check ${words.join(' ')}`);
        break;
      case 'http-request':
      case 'http-response': {
        const rule = parseHeaderRule(keyword, words);
        if (rule) proxy.headerRules = [...(proxy.headerRules ?? []), rule];
        else this.#lacks(`${keyword} ${first}`);
        break;
      }
      case 'stats':
        proxy.statsUri = first === 'uri' ? (rest[0] ?? '') : (proxy.statsUri ?? '/haproxy?stats');
        if (first === 'auth') proxy.statsLogin = rest[0] ?? '';
        break;
      case 'default-server':
        this.#serverOptions(words, '', 'default-server');
        proxy.serverDefaults.push(...words);
        break;
      case 'server':
        if (proxy.kind === 'defaults') wrong("'server' not allowed in 'defaults' section.", 'server');
        if (proxy.kind === 'frontend')
          wrong(`'server' not allowed because frontend '${proxy.name}' has no backend capability.`, 'misplacedServer');
        proxy.servers.push(this.#server(proxy, first, rest[0], [...proxy.serverDefaults, ...rest.slice(1)]));
        break;
      default:
        if (has(HARMLESS, keyword)) break;
        if (keyword === 'no' || isKeyword('proxy', keyword)) this.#lacks(`${keyword} ${first}`);
        else
          wrong(
            removalNotice(keyword) ??
              `unknown keyword '${keyword}' in '${proxy.kind}' section${suggestion('proxy', keyword)}`,
          );
    }
  }

  #bind(proxy: ProxySection, addresses: string, options: string[]): void {
    if (proxy.kind === 'defaults') wrong("'bind' not allowed in 'defaults' section.");
    if (addresses === '') wrong("'bind' expects {<path>|[addr1]:port1[-end1]}{,[addr]:port[-end]}... as arguments.");
    const listeners = addresses.split(',').map((text) => this.#listener(text));

    const problem = bindProblem(options);
    if (problem) wrong(`'bind ${addresses}' in section '${proxy.kind}'${problem}`);
    if (options.includes('ssl')) this.#refuse('TLS in HAProxy');

    for (const name of unsimulatedBindOptions(options)) this.#lacks(`the bind option ${name}`);
    if (proxy.kind === 'backend') this.#lacks('bind in a backend');
    proxy.binds.push(...listeners);
  }

  #route(proxy: ProxySection, backend: string, [word, ...conditions]: string[]): void {
    if (word === 'unless' || conditions.some((each) => has('{ || or', each))) {
      this.#lacks(`the condition of use_backend ${backend}`);
      return;
    }
    const unknown = conditions.find((each) => !proxy.acls.some(({ name }) => name === each.replace(/^!/, '')));
    if (unknown !== undefined) wrong(`error detected while parsing switching rule : no such ACL : '${unknown}'.`);
    proxy.routes.push({ backend, conditions });
  }

  #checkSources(acl: string, patterns: string[]): void {
    // After an option, a pattern may be the name of a file.
    if (patterns[0]?.startsWith('-')) return;

    const odd = patterns.find((pattern) => !this.#resolve(pattern.replace(/\/.*/, '')));
    if (odd) wrong(`error detected while parsing ACL '${acl}' : '${odd}' is not a valid IPv4 or IPv6 address.`);
  }

  #option(proxy: ProxySection, name: string, words: string[]): void {
    const [method = 'OPTIONS', path = '/'] = words.length === 1 ? ['OPTIONS', ...words] : words;
    if (name === 'httpchk') proxy.httpCheck = { method, path };
    else if (name === 'redispatch') proxy.redispatch = true;
    else if (name === 'forwardfor') proxy.forwardFor = true;
    else if (!isKeyword('option', name)) wrong(`unknown option '${name}'.`);
    else if (!has(HARMLESS_OPTIONS, name)) this.#lacks(`option ${name}`);
  }

  #resolve(host: string): string | undefined {
    if (host === '' || host === '*') return '0.0.0.0';
    return isAddress(host) ? host : resolveHost(this.world, this.machine.name, host)[0];
  }

  #listener(text: string): Endpoint {
    const [, host = '', port] = /^(.*):(\d+)$/.exec(text) ?? wrong(`'bind' : missing port specification in '${text}'`);
    if (Number(port) === 0 || Number(port) > 65535) wrong(`'bind' : invalid port '${port}'`);

    const address = this.#resolve(host) ?? wrong(`'bind' : invalid address: '${host}' in '${text}'`);
    return { address, port: Number(port) };
  }

  #target(what: string, text: string): Endpoint {
    const [, host = text, port = '0'] = /^(.*):(\d+)$/.exec(text) ?? [];
    if (Number(port) > 65535) wrong(`'${what}' : invalid port '${port}'`, 'server');

    const address = this.#resolve(host);
    if (!address) this.unresolved.push(`[${this.#place}] : '${what}' : could not resolve address '${host}'.`);
    return { address: address ?? '', port: Number(port) };
  }

  /** `subject` begins each complaint. */
  #serverOptions([...words]: string[], subject: string, server: string): Map<string, string> {
    const values = new Map<string, string>();
    for (let word = words.shift(); word !== undefined; word = words.shift()) {
      if (!isKeyword('server', word))
        wrong(`${subject}unknown keyword '${word}'${suggestion('server', word, '.')}`, 'server');
      if (!takesValue(word) && !has('check backup disabled', word)) this.#refuse(`the server option ${word}`);

      const value = takesValue(word) ? words.shift() : '';
      const problem = serverOptionProblem(word, value, server);
      if (problem) wrong(subject + problem, 'server');
      values.set(word, value ?? '');
    }
    return values;
  }

  #server(proxy: ProxySection, name: string, target: string | undefined, words: string[]): Server {
    const what = `server ${proxy.name}/${name}`;
    if (target === undefined) wrong("'server' expects <name> and <addr>[:<port>] as arguments.", 'server');
    const values = this.#serverOptions(words, `'${what}' : `, name);
    const endpoint = this.#target(what, target);
    const weight = integerOf(values.get('weight') ?? '1');
    const check = {
      port: integerOf(values.get('port')) || endpoint.port,
      interval: millisOf(values.get('inter') ?? '2s'),
      rise: integerOf(values.get('rise') ?? '2'),
      fall: integerOf(values.get('fall') ?? '3'),
    };
    const isUp = !values.has('disabled');
    // A server that has just been read goes down at its first failed check.
    return {
      ...endpoint,
      name,
      weight,
      backup: values.has('backup'),
      check: values.has('check') && isUp ? check : null,
      isUp,
      contrary: check.fall - 1,
    };
  }
}
