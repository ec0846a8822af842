import { recover } from '../../kernel/expected-errors';
import { notSimulated } from '../../kernel/support';
import { isAddress } from '../../network/addresses';
import { resolveHost } from '../../network/resolve';
import { parseUrl } from '../../network/url';
import { LenientRegExp } from '../../text/regex/bounded-regexp';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Member } from '../frontend/proxy';
import type { Endpoint, Settings } from '../frontend/server';
import { checkConflicts } from './conflicts';
import { DIRECTIVES, REAL_DIRECTIVES } from './directives';
import { checkParameters, hasInvalidPort } from './parameters';
import { checkReferences } from './references';
import { type Directive, emergency, readDirectives } from './syntax';
import { checkValue } from './values';

export interface Upstream {
  name: string;
  members: Member[];
  byClient: boolean;
  turn: number;
}

export interface NginxConfig extends Settings {
  errorLog: string | null;
  http: Directive[];
  sites: { listen: (Endpoint & { isDefault: boolean })[]; directives: Directive[] }[];
  upstreams: Upstream[];
}

/** A round of requests is listed whole. */
const WEIGHT_MAX = 1000;

const BLOCKS = ['events', 'http', 'upstream', 'location', 'types'];

export const named = (directives: readonly Directive[], name: string) =>
  directives.filter((directive) => directive.name === name);

function check(directives: readonly Directive[], context: string, unsimulated: string[]): void {
  for (const [at, directive] of directives.entries()) {
    const { name, values, block, place } = directive;
    const [contexts, least = 0, most = 0] = DIRECTIVES.get(name) ?? [];
    if (REAL_DIRECTIVES.has(name) && (contexts === undefined || (name === 'location' && context === name))) {
      unsimulated.push(`the directive ${name} in ${place}`);
      continue;
    }
    if (contexts === undefined) emergency(`unknown directive "${name}"`, place);
    if (!contexts.split(' ').includes(context)) emergency(`"${name}" directive is not allowed here`, place);
    const opens = BLOCKS.includes(name) || (name === 'server' && context === 'http');
    if (opens !== (block !== null))
      emergency(`directive "${name}" ${opens ? 'has no opening "{"' : 'is not terminated by ";"'}`, place);
    // As a block, `server` takes no value. In an upstream it takes at least an address.
    const isMiscounted = name === 'server' && opens !== (values.length === 0);
    if (values.length < least || values.length > most || isMiscounted)
      emergency(`invalid number of arguments in "${name}" directive`, place);
    if (name === 'location' && values[0]?.startsWith('~') && !patternOf(values))
      emergency(`pcre_compile() failed in "${values[1]}"`, place);
    const broken = values.find(
      (value) => name === 'server_name' && value[0] === '~' && !patternOf(['~', value.slice(1)]),
    );
    if (broken) emergency(`pcre_compile() failed in "${broken.slice(1)}"`, place);
    // The lines of `types` are no directives.
    if (block && name !== 'types') check(block, name, unsimulated);

    checkConflicts(directive, directives.slice(0, at));
    checkValue(directive);
    checkParameters(directive);
  }
}

export function patternOf([modifier, text = '']: readonly string[]): RegExp | null {
  return recover(SyntaxError, null, () => new LenientRegExp(text, modifier === '~*' ? 'i' : ''));
}

export function readConfig(world: World, machine: Machine, path: string): NginxConfig {
  const top = readDirectives(machine, path);
  const unsimulated: string[] = [];
  check(top, 'main', unsimulated);
  if (named(top, 'events').length === 0) emergency('no "events" section in configuration');
  const endpoint = (text: string, place: string, problem: string): Endpoint => {
    const { host, port } = parseUrl(/^\d+$/.test(text) ? `*:${text}` : text) ?? emergency(problem, place);
    const [address] = host === '*' ? ['0.0.0.0'] : isAddress(host) ? [host] : resolveHost(world, machine.name, host);
    return { address: address ?? emergency(problem, place), port };
  };
  const member = ({ values: [text = '', ...flags], place }: Directive): Member => {
    const weight = flags.includes('down') ? 0 : Number(flags.find((flag) => flag.startsWith('weight='))?.slice(7) ?? 1);
    if (weight > WEIGHT_MAX) emergency(notSimulated(`a weight above ${WEIGHT_MAX}`), place, [`weight=${weight}`]);
    return {
      ...endpoint(text, place, `host not found in upstream "${text}"`),
      weight,
      backup: flags.includes('backup'),
    };
  };
  const http = named(top, 'http').flatMap(({ block }) => block ?? []);
  const upstreams = named(http, 'upstream').map(({ values: [name = ''], block }) => ({
    name,
    members: named(block ?? [], 'server').map(member),
    byClient: named(block ?? [], 'ip_hash').length > 0,
    turn: 0,
  }));
  const defaults = new Set<string>();
  const sites = named(http, 'server').map(({ block }) => {
    const directives = block ?? [];
    for (const pass of named(directives, 'location').flatMap((location) => named(location.block ?? [], 'proxy_pass'))) {
      const [url = ''] = pass.values;
      if (/^https:|\$|unix:/.test(url))
        emergency(notSimulated(`proxy_pass ${url}`, 'http://HOST:PORT'), pass.place, [`proxy_pass ${url}`]);
      const name = /^http:\/\/([^/]+)/.exec(url)?.[1] ?? emergency('invalid URL prefix', pass.place);
      if (hasInvalidPort(name)) emergency(`invalid port in upstream "${name}"`, pass.place);
      const [, host, port] = /^(.*):(\d+)$/.exec(name) ?? [];
      if (named(http, 'upstream').some(({ values }) => values[0] === host))
        emergency(`upstream "${host}" may not have port ${port}`, pass.place);
      if (!upstreams.some((each) => each.name === name))
        upstreams.push({ name, members: [member({ ...pass, values: [name] })], byClient: false, turn: 0 });
    }
    const listen = named(directives, 'listen').flatMap(({ values: [text = '', ...flags], place }) => {
      if (flags.includes('proxy_protocol')) unsimulated.push(`the PROXY protocol in ${place}`);
      if (flags.includes('ssl')) {
        unsimulated.push(`TLS in ${place}`);
        return [];
      }
      const own = endpoint(text, place, `host not found in "${text}" of the "listen" directive`);
      const isDefault = flags.some((flag) => flag.startsWith('default'));
      const key = `${own.address}:${own.port}`;
      if (isDefault && defaults.has(key)) emergency(`a duplicate default server for ${key}`, place);
      if (isDefault) defaults.add(key);
      return { ...own, isDefault };
    });
    return {
      directives,
      listen: named(directives, 'listen').length > 0 ? listen : [{ address: '0.0.0.0', port: 80, isDefault: false }],
    };
  });
  unsimulated.push(...checkReferences(machine, top));
  const all = sites.flatMap(({ listen }) => listen);
  // A wildcard socket also serves the sites that name an address on its port.
  const sockets = all.map(({ address, port }) => ({
    address:
      !address.includes(':') && all.some((other) => other.port === port && other.address === '0.0.0.0')
        ? '0.0.0.0'
        : address,
    port,
  }));
  return {
    listen: [...new Map(sockets.map((socket) => [`${socket.address}:${socket.port}`, socket])).values()],
    errorLog: named(top, 'error_log')[0]?.values[0] ?? null,
    pidFile: named(top, 'pid')[0]?.values[0] ?? '/run/nginx.pid',
    unsimulated,
    http: http.filter(({ block }) => !block),
    sites,
    upstreams,
  };
}
