/** Who may see what a section is about. `Require` and the older `Order`, `Allow` and `Deny` must both admit a client. */

import { prefixOfNetmask } from '../../network/addresses';
import type { HttpRequest } from '../../network/http';
import { type ConfigLine, HttpdConfigError } from './syntax';

/** A section's `Require` lines, or a group of them. */
export interface Requirement {
  /** Absent: any one is enough. */
  readonly needs?: 'all' | 'none';
  readonly require: readonly (string | Requirement)[];
}

/** A section's `Order`, `Allow`, `Deny` and `Satisfy`. */
export interface HostRules {
  /** `Order allow,deny`: a client must be allowed, and not denied. Otherwise an `Allow` overrides a `Deny`. */
  readonly isStrict: boolean;
  readonly allow: readonly string[];
  readonly deny: readonly string[];
  /** `Satisfy any`: these rules or the requirement may admit a client. */
  readonly isEnough: boolean;
}

export const ACCESS_DIRECTIVE = /^(order|allow|deny|satisfy|<?require(all|any|none)?)$/;

const PROVIDERS = ['all', 'ip', 'host', 'local', 'method'];
const OTHER_PROVIDERS = /^(env|expr|forward-dns|valid-user|user|group|(dbd|dbm|file)-(group|owner|login|logout))$/;

const providerOf = ({ words }: ConfigLine) => (words[0]?.toLowerCase() === 'not' ? words.slice(1) : words);

/** What a `Require` line asks for, if that is not simulated. */
export function unsimulatedProvider(line: ConfigLine): string | undefined {
  const [provider = ''] = line.name === 'require' ? providerOf(line) : [];
  return OTHER_PROVIDERS.test(provider) ? provider : undefined;
}

function readRequire(line: ConfigLine, needs: Requirement['needs']): string {
  const [provider = '', ...values] = providerOf(line);
  const refuse = (message: string) => new HttpdConfigError(line, message);
  if (!PROVIDERS.includes(provider) && !OTHER_PROVIDERS.test(provider))
    throw refuse(`Unknown Authz provider: ${provider}`);
  if (provider === 'all' && !/^(granted|denied)$/i.test(values.join(' ')))
    throw refuse("Argument for 'Require all' must be 'granted' or 'denied'");
  const invalid =
    provider === 'ip' && values.find((value) => !/^([\d.]+|[\da-f:]*:[\da-f:.]*)(\/[\d.]+)?$/i.test(value));
  if (invalid) throw refuse(`ip address '${invalid}' appears to be invalid`);
  if (providerOf(line) !== line.words && needs !== 'all')
    throw refuse(`negative Require directive has no effect in <Require${needs ? 'None' : 'Any'}> directive`);
  return line.words.join(' ').toLowerCase();
}

const GROUPS = new Map<string, Requirement['needs']>([
  ['<requireall', 'all'],
  ['<requireany', undefined],
  ['<requirenone', 'none'],
]);

/** Null if the lines require nothing. Throws HttpdConfigError. */
export function readRequirement(body: readonly ConfigLine[], needs?: Requirement['needs']): Requirement | null {
  const require = body.flatMap((line): (string | Requirement)[] => {
    if (line.name === 'require') return [readRequire(line, needs)];
    const group = GROUPS.has(line.name) && readRequirement(line.body, GROUPS.get(line.name));
    return group ? [group] : [];
  });
  return require.length > 0 ? { ...(needs && { needs }), require } : null;
}

function readHosts(line: ConfigLine): string[] {
  const [from, ...hosts] = line.words.map((word) => word.toLowerCase());
  if (hosts.length === 0)
    throw new HttpdConfigError(
      line,
      `${line.name} requires at least two arguments, 'from' followed by hostnames or IP-address wildcards`,
    );
  if (from !== 'from') throw new HttpdConfigError(line, "allow and deny must be followed by 'from'");
  return hosts;
}

function isStrictOrder(line: ConfigLine): boolean {
  const order = line.words.join(' ').toLowerCase();
  if (line.words.length !== 1)
    throw new HttpdConfigError(line, "order takes one argument, 'allow,deny', 'deny,allow', or 'mutual-failure'");
  if (!['allow,deny', 'deny,allow', 'mutual-failure'].includes(order))
    throw new HttpdConfigError(line, 'unknown order');
  return order !== 'deny,allow';
}

function isSatisfyAny(line: ConfigLine): boolean {
  const word = line.words.join(' ').toLowerCase();
  if (word !== 'any' && word !== 'all') throw new HttpdConfigError(line, "Satisfy either 'any' or 'all'.");
  return word === 'any';
}

/** Undefined if the lines have none of these directives. Throws HttpdConfigError. */
export function readHostRules(body: readonly ConfigLine[]): HostRules | undefined {
  const named = (name: string) => body.filter((line) => line.name === name);
  if (['order', 'allow', 'deny', 'satisfy'].flatMap(named).length === 0) return undefined;
  return {
    isStrict: named('order').map(isStrictOrder).at(-1) ?? false,
    allow: named('allow').flatMap(readHosts),
    deny: named('deny').flatMap(readHosts),
    isEnough: named('satisfy').map(isSatisfyAny).at(-1) ?? false,
  };
}

const isLoopback = (client: string) => /^127\.|^::1$/.test(client);

/** `range` is a network, or the first parts of an address. */
function inRange(client: string, range: string): boolean {
  const [base = '', mask] = range.split('/');
  if (mask === undefined) return client === base || client.startsWith(base.endsWith('.') ? base : `${base}.`);
  const number = (text: string) => text.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
  const size = 2 ** (32 - (mask.includes('.') ? (prefixOfNetmask(mask) ?? 32) : Number(mask)));
  return Math.floor(number(client) / size) === Math.floor(number(base) / size);
}

const isHost = (client: string, host: string) => (host === 'localhost' ? isLoopback(client) : inRange(client, host));

function matches(line: string, { client, address, method }: HttpRequest): boolean {
  const [provider, ...values] = line.split(' ');
  if (provider === 'all') return values[0] === 'granted';
  if (provider === 'local') return isLoopback(client) || client === address;
  if (provider === 'method') return values.includes(method === 'HEAD' ? 'get' : method.toLowerCase());
  return (provider === 'ip' || provider === 'host') && values.some((host) => isHost(client, host));
}

/** A negation can only refuse, so something else must admit the client. */
function isMet({ needs, require }: Requirement, request: HttpRequest): boolean {
  const isNegation = (part: string | Requirement) =>
    typeof part === 'string' ? part.startsWith('not ') : part.needs === 'none';
  const holds = (part: string | Requirement) =>
    typeof part === 'string' ? matches(part.replace(/^not /, ''), request) : isMet(part, request);
  const others = require.filter((part) => !isNegation(part));
  if (require.filter(isNegation).some(holds) || others.length === 0) return false;
  return needs === 'all' ? others.every(holds) : others.some(holds);
}

function isAllowed({ isStrict, allow, deny }: HostRules, { client }: HttpRequest): boolean {
  const isListed = (hosts: readonly string[]) => hosts.some((host) => host === 'all' || isHost(client, host));
  return isStrict ? isListed(allow) && !isListed(deny) : isListed(allow) || !isListed(deny);
}

/** The module that refuses a request, if any. Of each kind of rule, the last section that has any counts. */
export function refusingModule(
  sections: readonly { readonly access: Requirement | null; readonly hosts?: HostRules }[],
  request: HttpRequest,
): 'authz_core' | 'access_compat' | undefined {
  const access = sections.findLast((section) => section.access)?.access;
  const hosts = sections.findLast((section) => section.hosts)?.hosts;
  const [isRequired, isListed] = [!access || isMet(access, request), !hosts || isAllowed(hosts, request)];
  if (hosts?.isEnough && (isRequired || isListed)) return undefined;
  if (!isListed) return 'access_compat';
  return isRequired ? undefined : 'authz_core';
}
