/** A `resource` section of a DRBD configuration. */
import { isIpv4 } from '../../../network/addresses';
import type { Endpoint } from '../../../world/drbd';
import { partOf, readSection, type Scope, type Sections } from './sections';
import { abort, type Tokens } from './tokens';

export interface Volume {
  readonly number: number;
  /** The minor number. */
  device: number;
  /** The device's own name below /dev, if it has one. */
  alias?: string;
  /** `none` on a diskless host. */
  disk: string;
  'meta-disk': string;
  /** Of its statement `device`. */
  place?: string;
}

/** An `on` section, with what it inherits from its resource. */
export interface Host {
  name: string;
  place: string;
  address: Endpoint;
  nodeId?: number;
  volumes: Volume[];
}

/** A host as one end of a connection, which may have an address of its own. */
export interface End {
  readonly name: string;
  readonly address?: Endpoint;
}

export interface ResourceConfig {
  readonly name: string;
  readonly place: string;
  readonly hosts: readonly Host[];
  /** Each connects all of its hosts with one another. */
  readonly meshes: readonly (readonly End[])[];
  readonly sections: Sections;
}

/** The volumes that a section has described so far, by number. */
type Volumes = Map<number, Partial<Volume>>;
type HostSection = Pick<Host, 'name' | 'place' | 'nodeId'> & { address?: Endpoint; readonly volumes: Volumes };

export const isClient = ({ disk }: Volume): boolean => disk === 'none';

/** DRBD 9 ignores case, and a domain that only one of the names has. */
export function isSameHost(a: string, b: string, isDrbd9: boolean): boolean {
  if (!isDrbd9) return a === b;

  const [short, long] = [a.toLowerCase(), b.toLowerCase()].sort() as [string, string];
  return short === long || (!short.includes('.') && long.startsWith(`${short}.`));
}

function readAddress(tokens: Tokens): Endpoint {
  if (/^(ipv6|sdp|ssocks)$/.test(tokens.peek())) tokens.lacks(`the address family ${tokens.next()}`);
  tokens.takes('ipv4');
  const address = tokens.next();
  if (!isIpv4(address)) tokens.unknown('ssocks | sdp | ipv4 | ipv6 | <ipv4 address> ');

  tokens.expect(':');
  const port = tokens.integer();
  // drbdadm says so twice.
  for (let times = 0; times < 2 && (port < 1 || port > 65535); times++)
    tokens.complain(`port ${port} => ${port} out of range [1..65535].`);
  return { address, port };
}

function readMinor(tokens: Tokens): number {
  const name = tokens.peek() === 'minor' ? 'drbd' : tokens.string();
  if (!/^(\/dev\/)?drbd/.test(name))
    tokens.complain('device name must start with /dev/drbd\n\t(/dev/ is optional, but drbd is required)');
  if (tokens.takes('minor')) return tokens.integer();
  return Number(/drbd(\d+)$/.exec(name)?.[1] ?? tokens.fail('no minor given nor device name contains a minor number'));
}

function readVolume(tokens: Tokens, volumes: Volumes, scope: Scope, keyword: string, number = 0): boolean {
  if (keyword === 'volume') {
    const own = tokens.integer();
    const part = partOf(scope, `${own}`);
    return tokens.block(
      'device | disk | meta-disk | }',
      (word) => word !== keyword && readVolume(tokens, volumes, part, word, own),
    );
  }
  if (keyword === 'disk' && tokens.peek() === '{') return readSection(tokens, scope, keyword);

  const volume = { ...volumes.get(number) };
  const alias = keyword === 'device' && /drbd_[\w.-]+/.exec(tokens.peek())?.[0];
  if (alias) volume.alias = alias;
  if (keyword === 'device') {
    tokens.claim(`device statement '${scope.name}:device'`);
    volume.place = tokens.place;
    volume.device = readMinor(tokens);
  } else if (keyword === 'disk') volume.disk = tokens.string();
  else if (/^(flexible-)?meta-disk$/.test(keyword)) volume['meta-disk'] = tokens.string();
  else return false;

  if (tokens.peek() === '[') tokens.lacks('meta-disk with an index');
  volumes.set(number, volume);
  return tokens.end();
}

function readHost(tokens: Tokens, resource: Scope): HostSection {
  const { reading } = tokens;
  const host: HostSection = { name: tokens.string(), place: tokens.laterPlace, volumes: new Map() };
  const scope = partOf(resource, host.name);
  tokens.claim(`host section '${resource.name}: on ${host.name}'`);

  if (tokens.peek() !== '{') {
    if (/^(?!(disk|device|address|meta-disk|node-id|volume)$)\w/.test(tokens.next()))
      tokens.lacks("an 'on' section for several hosts");
    tokens.unexpected("TK_STRING | '{'");
  }

  const keywords = `disk | device | address | meta-disk | flexible-meta-disk${reading.isDrbd9 ? ' | node-id | skip' : ''}`;
  tokens.block(keywords, (keyword) => {
    if (/^(address|disk)$/.test(keyword) && tokens.peek() !== '{')
      tokens.claim(`${keyword} statement '${scope.name}:${keyword}'`);

    if (keyword === 'address') {
      host.address = readAddress(tokens);
      if (!reading.isDrbd9) tokens.claim(`IP '${host.address.address}:${host.address.port}'`);
    } else if (keyword === 'node-id' && reading.isDrbd9) {
      host.nodeId = tokens.integer();
      tokens.claim(`node-id '${resource.name}:${host.nodeId}'`);
    } else if (keyword === 'options') return readSection(tokens, scope, keyword);
    else return readVolume(tokens, host.volumes, scope, keyword);
    return tokens.end();
  });
  return host;
}

function unknownHost(tokens: Tokens, { resource }: Scope, keyword: string, name: string): never {
  const reason =
    keyword === 'hosts'
      ? `:\n\tThere is no 'on' section for hostname '${name}' named in the connection-mesh`
      : ` a hostname ("${name}") is given\nwith a "host" keyword, has no "address" keyword, and no matching\nhost section ("on" keyword)`;
  abort(tokens.reading, `${resource.place}: in resource ${resource.name}${reason}`);
}

/** DRBD 9's `connection` and `connection-mesh`. Their options hold for the whole resource. */
function readConnection(tokens: Tokens, hosts: readonly HostSection[], scope: Scope, ends: End[]): true {
  return tokens.block('host | net | }', (keyword) => {
    if (keyword === 'path')
      return ends.length > 0 ? tokens.lacks("a second 'path'") : readConnection(tokens, hosts, scope, ends);
    if (keyword === 'volume') return readVolume(tokens, new Map(), scope, keyword);
    if (keyword !== 'host' && keyword !== 'hosts') return readSection(tokens, scope, keyword);
    do {
      const name = tokens.string();
      const host = hosts.find((each) => isSameHost(each.name, name, true)) ?? unknownHost(tokens, scope, keyword, name);
      let address = tokens.takes('address') ? readAddress(tokens) : host.address;
      if (address && tokens.takes('port')) address = { ...address, port: tokens.integer() };
      if (address) host.address ??= address;
      ends.push({ name: host.name, ...(address && { address }) });
    } while (!tokens.takes(';'));
    return true;
  });
}

/** Reads the body of `resource` or `common`, which the end of the file closes too. */
export function readStatements(tokens: Tokens, statement: (keyword: string) => boolean): void {
  const { isDrbd9 } = tokens.reading;
  const keywords = isDrbd9
    ? 'protocol | on | disk | net | syncer | startup | handlers | connection | ignore-on | stacked-on-top-of | skip'
    : 'protocol | on | disk | net | syncer | startup | handlers | ignore-on | stacked-on-top-of';

  tokens.expect('{');
  while (tokens.peek() !== '' && !tokens.takes('}')) {
    const keyword = tokens.keyword();
    if (keyword === 'skip' && isDrbd9) tokens.skipSection();
    else if (!statement(keyword)) tokens.unexpected(keywords);
  }
}

/** Gives each host the volumes of the resource, overridden by its own. */
function withVolumes(own: readonly HostSection[], shared: Volumes, isDrbd9: boolean): Host[] {
  const given = [shared, ...own.map(({ volumes }) => volumes)].flatMap((volumes) => [...volumes.keys()]);
  const numbers = [...new Set(given.length > 0 ? given : [0])].sort((a, b) => a - b);
  const defaults = isDrbd9 ? { 'meta-disk': 'internal' } : {};

  return own.map((host) => {
    const volumes = numbers.map((number) => ({
      number,
      ...defaults,
      ...shared.get(number),
      ...host.volumes.get(number),
    }));
    return { ...host, volumes } as Host;
  });
}

export function readResource(tokens: Tokens): ResourceConfig {
  const { reading } = tokens;
  const name = tokens.string();
  if (!/^[\w.+-]+$/.test(name)) tokens.fail(`invalid resource name '${name}'`);
  tokens.claim(`resource section '${name}'`);

  const place = `${tokens.path}:${tokens.line}`;
  const scope: Scope = { name, sections: {}, own: new Map(), resource: { name, place } };
  const shared: Volumes = new Map();
  const own: HostSection[] = [];
  const meshes: End[][] = [];
  // A connection may stand before the hosts that it names.
  const connections: (() => void)[] = [];

  readStatements(tokens, (keyword) => {
    if (reading.isDrbd9 && /^connection(-mesh)?$/.test(keyword)) {
      const ends: End[] = [];
      const part = partOf(scope, `connection${meshes.push(ends)}`);
      if (tokens.peek() !== '{') tokens.string();
      connections.push(tokens.postpone(() => readConnection(tokens, own, part, ends)));
      return true;
    }
    if (keyword !== 'on') return readSection(tokens, scope, keyword) || readVolume(tokens, shared, scope, keyword);
    if (own.length === (reading.isDrbd9 ? 32 : 2))
      tokens.fail(`in resource ${name}:\n\tToo many 'on <host> { ... }' sections.`);
    own.push(readHost(tokens, scope));
    return true;
  });
  for (const read of connections) read();

  const hosts = withVolumes(own, shared, reading.isDrbd9);
  const isImplied = meshes.length === 0 && hosts.length <= 2;
  return { name, place, hosts, meshes: isImplied ? [hosts] : meshes, sections: scope.sections };
}
