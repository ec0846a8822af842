import { memoize } from '../../kernel/memoize';
import { observerOf } from '../../kernel/observer';
import { normalizePath, peekInode, readFileIfThere, realPath, volumeAt } from '../../machine/files';
import { walk } from '../../machine/walk';
import { type Cidr, inPrefix, parseCidr, prefixOfNetmask } from '../../network/addresses';
import { resolveHost, reverseLookup } from '../../network/resolve';
import { fnmatch } from '../../shell/fnmatch';
import { isUnder, mountTable } from '../../storage/mounts';
import type { Machine } from '../../world/machine';
import type { FileHandle } from '../../world/nfs';
import type { World } from '../../world/world';
import { clientKind, type Export, givenFsid, needsMountPoint, optionValue, readExports } from './exports';
import { ETAB } from './state';

export function exportTable(server: Machine): Export[] {
  const table = [...parseTable(readFileIfThere(server, ETAB) ?? '')];
  observerOf(server)?.('exports', table.map(({ path, client }) => `${path} to ${client}`).join(', ') || 'none');
  return table;
}

const parseTable = memoize((text: string) => readExports(text, ETAB).entries);

/** An address with a prefix length or a netmask. */
export function clientNetwork(client: string): Cidr | null {
  const [address, mask = ''] = client.split('/');
  return parseCidr(`${address}/${mask.includes('.') ? prefixOfNetmask(mask) : mask}`);
}

function isMeant(world: World, server: Machine, client: string, address: string): boolean {
  const kind = clientKind(client);
  if (kind === 'host') return resolveHost(world, server.name, client).includes(address);
  // Wildcards are for names: `192.168.90.*` fits only an address that has none.
  if (kind === 'wildcard') return fnmatch(client, reverseLookup(world, server.name, address) ?? address);
  const network = kind === 'network' && clientNetwork(client);
  return network ? inPrefix(address, network.address, network.prefix) : kind === 'world';
}

/** What a server lets the client with an address have: one entry for each directory. */
export function exportsFor(world: World, server: Machine, address: string): Export[] {
  return exportTable(server)
    .filter(
      ({ client, path }) => isMeant(world, server, client, address) && peekInode(server, path)?.kind === 'directory',
    )
    .filter(({ path }) => !volumeAt(server, path)?.nfs)
    .filter(({ path }, at, all) => all.findIndex((other) => other.path === path) === at)
    .filter(({ options }) => (optionValue(options, 'sec') ?? 'sys').includes('sys'))
    .filter((entry) => !needsMountPoint(entry) || mountTable(server).some(({ target }) => target === entry.path));
}

/** Without `fsid=` an export is known by its file system's UUID and its place there. */
function fsidOf(server: Machine, entry: Export): string {
  const at = walk(server, entry.path, { look: true });
  const { graft, volume } = typeof at === 'object' ? at.on : {};
  const place = graft ? normalizePath(`${graft.path}/${entry.path.slice(graft.target.length)}`) : entry.path;
  return givenFsid(entry) ?? `${volume?.disk?.uuid ?? server.name}:${place}`;
}

/** The handle of a directory of the server, by the innermost export that holds it. */
export function handleOf(server: Machine, exports: readonly Export[], asked: string): FileHandle | 'EACCES' | 'ENOENT' {
  const isThere = peekInode(server, asked)?.kind === 'directory';
  const path = isThere ? realPath(server, asked) : asked;
  const [entry] = exports.filter((each) => isUnder(path, each.path)).sort((a, b) => b.path.length - a.path.length);
  if (!entry) return 'EACCES';
  return isThere
    ? { fsid: fsidOf(server, entry), path: normalizePath(path.slice(entry.path.length) || '/') }
    : 'ENOENT';
}

/** Version 4 counts paths from the export with `fsid=0`; without one it shows the directories that lead to the exports. */
export function lookUpFromRoot(server: Machine, exports: readonly Export[], path: string): ReturnType<typeof handleOf> {
  const root = exports.find((entry) => givenFsid(entry) === '0');
  const handle = handleOf(server, exports, normalizePath((root?.path ?? '') + path));
  if (handle !== 'EACCES' || exports.length === 0) return handle;
  return exports.some((entry) => isUnder(entry.path, path)) ? { fsid: null, path } : 'ENOENT';
}

/** Where a handle leads on this server; undefined: it is stale. */
export function followHandle(
  server: Machine,
  exports: readonly Export[],
  handle: FileHandle,
): { path: string; entry?: Export } | undefined {
  if (handle.fsid === null)
    return exports.some((entry) => isUnder(entry.path, handle.path)) ? { path: handle.path } : undefined;
  const entry = exports.find((each) => fsidOf(server, each) === handle.fsid);
  const path = entry && normalizePath(entry.path + handle.path);
  return path && peekInode(server, path, { follow: false })?.kind === 'directory' ? { path, entry } : undefined;
}
