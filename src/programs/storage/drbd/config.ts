import { baseName, look, normalizePath, parentPath, readFileIfThere } from '../../../machine/files';
import { isIpv4 } from '../../../network/addresses';
import { fnmatch } from '../../../shell/fnmatch';
import type { Endpoint } from '../../../world/drbd';
import type { Machine } from '../../../world/machine';
import { refuse } from '../../kit/errors';
import { expectedOf, optionsOf, SECTION_NAMES } from './options';
import { BAD_CONFIG, Tokens } from './tokens';

export const CONFIG_FILE = '/etc/drbd.conf';

/** Options by section. */
export type Sections = Record<string, Record<string, string>>;

/** An `on` section, with what it inherits from its resource. */
export interface Host {
  name: string;
  place: string;
  /** The minor number. */
  device: number;
  disk: string;
  'meta-disk': string;
  address: Endpoint;
}

export interface ResourceConfig {
  readonly name: string;
  readonly place: string;
  readonly hosts: readonly Host[];
  readonly sections: Sections;
}

export interface Config {
  readonly path: string;
  /** With the section `global`. */
  readonly common: Sections;
  readonly resources: ResourceConfig[];
}

const IN_RESOURCE = 'protocol | on | disk | net | syncer | startup | handlers | ignore-on | stacked-on-top-of';
const IN_HOST = 'disk | device | address | meta-disk | flexible-meta-disk';

function readOption(tokens: Tokens, sections: Sections, section: string, name: string): boolean {
  const kind = optionsOf(section).get(name);
  if (kind === undefined) return false;
  const value = kind === '?' && tokens.peek() === ';' ? 'yes' : tokens.string();
  const expected = expectedOf(kind, value);
  if (expected === 'a number') refuse(`${value} is not a valid number`, 20);
  if (expected && name === 'protocol') refuse(`unknown protocol '${value}', should be one of A,B,C`, BAD_CONFIG);
  if (expected) tokens.unexpected(expected);
  // The options of DRBD 8.3's syncer have moved.
  const home = section === 'syncer' ? (name.endsWith('-alg') ? 'net' : 'disk') : section;
  sections[home] = { ...sections[home], [name === 'rate' ? 'resync-rate' : name]: value };
  return tokens.end();
}

function readSection(tokens: Tokens, sections: Sections, keyword: string, known = SECTION_NAMES): boolean {
  if (keyword === 'protocol') return readOption(tokens, sections, 'net', keyword);
  if (!known.includes(keyword) || (keyword === 'disk' && tokens.peek() !== '{')) return false;
  return tokens.block('an option keyword', (name) => readOption(tokens, sections, keyword, name));
}

function readAddress(tokens: Tokens): Endpoint {
  tokens.takes('ipv4');
  const [address = '', port] = tokens.next().split(':');
  if (!isIpv4(address)) tokens.unexpected('ssocks | sdp | ipv4 | ipv6 | <ipv4 address> ');
  if (port === undefined) tokens.expect(':');
  if (!/^\d+$/.test(port ?? '') || Number(port) < 1 || Number(port) > 65535)
    tokens.fail(`port ${port} out of range [1..65535].`);
  return { address, port: Number(port) };
}

function readMinor(tokens: Tokens): number {
  const name = tokens.peek() === 'minor' ? 'drbd' : tokens.string();
  if (!/^(\/dev\/)?drbd/.test(name))
    tokens.fail('device name must start with /dev/drbd\n\t(/dev/ is optional, but drbd is required)');
  if (tokens.takes('minor')) return tokens.integer();
  return Number(/drbd(\d+)$/.exec(name)?.[1] ?? tokens.fail('no minor given nor device name contains a minor number'));
}

function readVolume(tokens: Tokens, host: Partial<Host>, keyword: string): boolean {
  if (keyword === 'volume') {
    if (tokens.integer() !== 0) tokens.fail('only volume 0 is simulated: make another resource of this one');
    return tokens.block('device | disk | meta-disk | }', (word) => word !== keyword && readVolume(tokens, host, word));
  }
  if (keyword === 'device') host.device = readMinor(tokens);
  else if (keyword === 'disk') host.disk = tokens.string();
  else if (/^(flexible-)?meta-disk$/.test(keyword)) host['meta-disk'] = tokens.string();
  else return false;
  return tokens.end();
}

function readHost(tokens: Tokens): Partial<Host> {
  const host: Partial<Host> = { name: tokens.string(), place: tokens.place };
  tokens.block(IN_HOST, (keyword) => {
    if (keyword === 'address') host.address = readAddress(tokens);
    else if (keyword === 'node-id') tokens.integer();
    else return readVolume(tokens, host, keyword);
    return tokens.end();
  });
  return host;
}

/** DRBD 9's `connection` and `connection-mesh`. Between two hosts they can only name addresses and options. */
function readConnection(tokens: Tokens, hosts: readonly Partial<Host>[], sections: Sections): true {
  return tokens.block('host | net | }', (keyword) => {
    if (keyword !== 'host' && keyword !== 'hosts') return readSection(tokens, sections, keyword);
    do {
      const name = tokens.string();
      const host =
        hosts.find((each) => each.name === name) ??
        tokens.fail(`a hostname ("${name}") is given with a "host" keyword, and no matching host section`);
      if (tokens.takes('address')) host.address = readAddress(tokens);
      if (host.address && tokens.takes('port')) host.address.port = tokens.integer();
    } while (!tokens.takes(';'));
    return true;
  });
}

function readResource(tokens: Tokens): ResourceConfig {
  const name = tokens.string();
  if (name in Object.prototype || !/^[\w.+-]+$/.test(name)) tokens.fail(`invalid resource name '${name}'`);
  const { place } = tokens;
  const sections: Sections = {};
  const shared: Partial<Host> = {};
  const own: Partial<Host>[] = [];
  tokens.block(IN_RESOURCE, (keyword) => {
    if (/^connection(-mesh)?$/.test(keyword)) return readConnection(tokens, own, sections);
    if (keyword !== 'on') return readSection(tokens, sections, keyword) || readVolume(tokens, shared, keyword);
    if (own.length === 2) tokens.fail(`in resource ${name}: only two hosts are simulated`);
    own.push(readHost(tokens));
    return true;
  });
  const hosts = own.map((host) => ({ ...shared, ...host }));
  const missing = hosts.flatMap((host) =>
    ['device', 'disk', 'meta-disk', 'address']
      .filter((key) => !(key in host))
      .map((key) => `${host.place}: in resource ${name}, on ${host.name} { ... }: '${key}' keyword missing.`),
  );
  if (missing.length > 0) refuse(missing.join('\n'), BAD_CONFIG);
  return { name, place, hosts: hosts as Host[], sections };
}

function claimsOf({ name, place, hosts }: ResourceConfig): [what: string, place: string][] {
  const ofHost = ({ name: host, device, disk, address }: Host) => [
    `device-minor 'device-minor:${host}:${device}'`,
    `disk 'disk:${host}:${disk}'`,
    `IP '${address.address}:${address.port}'`,
  ];
  return [
    [`resource section '${name}'`, place],
    ...hosts.flatMap((host) => ofHost(host).map((what): [string, string] => [what, host.place])),
  ];
}

function includedFiles(machine: Machine, tokens: Tokens): string[] {
  const typed = tokens.string();
  tokens.end();
  const pattern = normalizePath(typed, parentPath(tokens.file));
  const folder = look(machine, parentPath(pattern));
  const names = Object.keys(folder?.kind === 'directory' ? folder.entries : {}).filter((name) =>
    fnmatch(baseName(pattern), name),
  );
  if (names.length === 0 && !/[*?[]/.test(typed)) tokens.fail(`Failed to open include file '${typed}'.`);
  return names.sort().map((name) => `${parentPath(pattern)}/${name}`);
}

/** Reads a configuration with all that it includes. Refuses at its first mistake. */
export function readConfig(machine: Machine, path: string): Config {
  const config: Config = { path, common: {}, resources: [] };
  const files = new Set([path]);
  for (const file of files) {
    const tokens = new Tokens(
      file,
      readFileIfThere(machine, file) ?? refuse(`Can not open '${file}': No such file or directory`, 20),
    );
    for (let keyword = tokens.next(); keyword !== ''; keyword = tokens.next()) {
      if (keyword === 'include') for (const included of includedFiles(machine, tokens)) files.add(included);
      else if (keyword === 'resource') config.resources.push(readResource(tokens));
      else if (keyword === 'common') tokens.block(IN_RESOURCE, (word) => readSection(tokens, config.common, word));
      else if (keyword === 'global') readSection(tokens, config.common, keyword, [keyword]);
      else tokens.unexpected('global | common | resource | skip | include');
    }
  }
  const claimed = new Map<string, string>();
  for (const [what, place] of config.resources.flatMap(claimsOf)) {
    if (claimed.has(what))
      refuse(`${place}: conflicting use of ${what} ...\n${claimed.get(what)}: ${what} first used here.`, BAD_CONFIG);
    claimed.set(what, place);
  }
  return config;
}

/** A resource as it is meant for one machine. */
export interface Plan extends ResourceConfig {
  readonly own: Host;
  readonly peer: Host | undefined;
  readonly options: Readonly<Record<string, string>>;
}

/** The resources of a name, or `all`, that have an `on` section with the machine's `uname -n`. */
export function plansFor({ hostname }: Machine, { common, resources }: Config, name: string): Plan[] {
  if (resources.length === 0) refuse('no resources defined!');
  const plans = resources.flatMap((resource) => {
    const own = resource.hosts.find((host) => host.name === hostname);
    if (!own || !['all', resource.name, `${resource.name}/0`].includes(name)) return [];
    const options = Object.assign({}, ...Object.values(common), ...Object.values(resource.sections));
    return { ...resource, own, peer: resource.hosts.find((host) => host !== own), options };
  });
  return plans.length > 0
    ? plans
    : refuse(
        name === 'all'
          ? `WARN: no normal resources defined for this host (${hostname})!?`
          : `'${name}' not defined in your config (for this host).`,
      );
}
