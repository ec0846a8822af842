/** booth.conf as boothd reads it: more strictly than pcs, which writes it. */

import { setEntry } from '../../../../kernel/records';
import { baseName, FileError, readFile, stat } from '../../../../machine/files';
import { hashText, isAddress } from '../../../../network/addresses';
import { resolveHost } from '../../../../network/resolve';
import type { BoothConfig, TicketRules } from '../../../../world/booth';
import type { Machine } from '../../../../world/machine';
import type { World } from '../../../../world/world';

/** Each line of its message is an error in booth's log. */
export class BoothError extends Error {}

type Reader = Parameters<typeof readFile>[2];

const DEFAULTS: TicketRules = {
  name: '__defaults__',
  expire: 600_000,
  acquireAfter: 0,
  renewal: 0,
  timeout: 5000,
  retries: 10,
  isManual: false,
  handler: [],
  prerequisites: [],
};
const SHORTEST_KEY = 8;
const SETTINGS = /^(transport|port|name|(enable-)?authfile|maxtimeskew|debug|(site|arbitrator)-(user|group))$/;

export const configPath = (name = 'booth'): string =>
  name.includes('/') ? name : `/etc/booth/${name.replace(/\.conf$/, '')}.conf`;

export const renewalOf = ({ renewal, expire }: TicketRules): number => renewal || Math.floor(expire / 2);

function fail(message: string): never {
  throw new BoothError(message);
}

function time(key: string, value: string, least = 1): number {
  const [, number, unit] = /^(\d{1,9})(ms)?$/.exec(value) ?? [];
  const ms = Number(number) * (unit ? 1 : 1000);
  return ms >= least ? ms : fail(`Expected time ${least > 0 ? '>' : '>='}0 for ${key}`);
}

function prerequisite(words: string): TicketRules['prerequisites'][number] {
  const [grant, name = '', operation, value] = words.split(/\s+/);
  if (grant !== 'auto' && grant !== 'manual') fail(`${grant} is not a grant type\n`);
  if (value === undefined) fail('not enough arguments to attr-prereq\n');
  if (operation !== 'eq' && operation !== 'ne') fail(`${operation} is not an attribute operation\n`);
  return { byHand: grant === 'manual', name, equals: operation === 'eq', value };
}

function ticketOption(rules: TicketRules, key: string, value: string): Partial<TicketRules> {
  switch (key) {
    case 'expire':
    case 'timeout':
      return { [key]: time(key, value) };
    case 'renewal-freq':
      return { renewal: time(key, value) };
    case 'acquire-after':
      return { acquireAfter: time(key, value, 0) };
    case 'retries':
      if (!/^([3-9]|[1-9]\d|100)$/.test(value)) fail('Expected plain integer value in the range [3, 100] for retries');
      return { retries: Number(value) };
    case 'mode':
      return { isManual: value.toLowerCase() === 'manual' };
    case 'before-acquire-handler':
      return { handler: value.split(/\s+/) };
    case 'attr-prereq':
      return { prerequisites: [...rules.prerequisites, prerequisite(value)] };
    // booth reads them, and counts one vote a member all the same.
    case 'weights':
      return {};
    default:
      return fail(`Unknown keyword "${key}"`);
  }
}

function checkRetries(rules: TicketRules | undefined): void {
  if (!rules || rules.timeout * (rules.retries + 1) < renewalOf(rules)) return;
  const sum = `${rules.timeout}*(${rules.retries}+1) >= ${renewalOf(rules)}`;
  fail(`${rules.name}: total amount of time to retry sending packets cannot exceed renewal frequency (${sum})\n`);
}

function assignment(line: string): [key: string, value: string] {
  const [, key = '', value = ''] = /^([\w-]+)\s*=\s*(.*)$/.exec(line) ?? fail("Expected '=' after key");
  if (!/^["']/.test(value)) return [key, value || fail('No value')];
  const [, , inner = '', rest = ''] = /^(.)(.*?)\1\s*(.*)$/.exec(value) ?? fail('Unterminated quoted string');
  return /^(#|$)/.test(rest) ? [key, inner] : fail('Surplus data after value');
}

const badAddress = (name: string) => `can't find IP for the host "${name}"\nAddress string "${name}" is bad\n`;

function parse(text: string, resolve: (name: string) => string | undefined) {
  const settings: Record<string, string> = {};
  const members: BoothConfig['members'][number][] = [];
  const tickets: TicketRules[] = [];
  const defaults = { ...DEFAULTS };
  let current: TicketRules | undefined;
  const open = (name: string) => {
    checkRetries(tickets.at(-1));
    if (name === defaults.name) return defaults;
    if (!/^[a-z\d/-]+$/i.test(name)) fail(`ticket name "${name}" invalid; only alphanumeric names.\n`);
    if (tickets.some((each) => each.name === name)) fail(`ticket name "${name}" used again.\n`);
    tickets.push({ ...defaults, name });
    return tickets.at(-1);
  };
  const take = (key: string, value: string) => {
    if (key === 'transport' && !/^udp$/i.test(value)) fail(`invalid transport protocol "${value}"`);
    if (SETTINGS.test(key)) setEntry(settings, key, value);
    else if (key === 'site' || key === 'arbitrator')
      members.push({ kind: key, address: resolve(value) ?? fail(badAddress(value)) });
    else if (key === 'ticket') current = open(value);
    else if (current) Object.assign(current, ticketOption(current, key, value));
    else fail(`Unexpected keyword "${key}"`);
  };
  let number = 0;
  try {
    for (const line of text.replace(/\n$/, '').split('\n')) {
      number++;
      if (!/^\s*(#|$)/.test(line)) take(...assignment(line.trim()));
    }
    checkRetries(tickets.at(-1));
  } catch (error) {
    if (!(error instanceof BoothError)) throw error;
    fail(`${error.message} in config file line ${number}`);
  }
  return { settings, members, tickets };
}

function read(machine: Machine, path: string, as: Reader, complaint: string): string {
  try {
    return readFile(machine, path, as);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return fail(`${complaint} ${path}: ${error.text}`);
  }
}

function readKey(machine: Machine, path: string, as: Reader): number {
  const key = read(machine, path, as, 'cannot open');
  if (stat(machine, path).mode & 0o066) fail(`${path}: file shall not be readable for anyone but the owner`);
  // booth gives no reason for this one.
  if (key.trim().length < SHORTEST_KEY) fail('');
  return hashText(key.trim());
}

function load(world: World, machine: Machine, path: string, text: string, as: Reader): BoothConfig {
  const resolve = (name: string) => (isAddress(name) ? name : resolveHost(world, machine.name, name)[0]);
  const { settings, members, tickets } = parse(text, resolve);
  return {
    path,
    name: settings.name ?? baseName(path).replace(/\.conf$/, ''),
    port: Number(settings.port) || 9929,
    key:
      settings.authfile && !/^(no|off|false|0)$/i.test(settings['enable-authfile'] ?? '')
        ? readKey(machine, settings.authfile, as)
        : 0,
    members,
    tickets,
  };
}

/** Throws BoothError. */
export function readConfig(world: World, machine: Machine, path: string, as: Reader = null): BoothConfig {
  const text = read(machine, path, as, 'failed to open');

  try {
    return load(world, machine, path, text, as);
  } catch (error) {
    if (!(error instanceof BoothError)) throw error;
    return fail(`${error.message}\ncannot read config`.trimStart());
  }
}
