/** Finds the files in which an order has arrived, whatever put it there. */
import { entryOf } from '../../kernel/records';
import type { Hop } from '../../network/hops';
import type { Postmaster } from '../../servers/postgresql/postmaster';
import { serversOn } from '../../servers/sql/server';
import { isUnder } from '../../storage/mounts';
import type { Link } from '../../world/database';
import type { Inode } from '../../world/file';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';

export interface OrderFile {
  readonly machine: string;
  readonly path: string;
}

/** Unchanged directories are shared between two worlds, so only the way to a change is walked. */
function changedFilesWith(name: string, before: Inode | undefined, after: Inode | undefined, path: string): string[] {
  if (after === before || !after) return [];
  if (after.kind === 'file') return after.content.includes(name) ? [path] : [];
  if (after.kind !== 'directory') return [];

  const earlier = before?.kind === 'directory' ? before.entries : undefined;
  return Object.entries(after.entries).flatMap(([entry, inode]) =>
    changedFilesWith(name, entryOf(earlier, entry), inode, `${path}/${entry}`),
  );
}

function pathsOn(before: Machine | undefined, after: Machine, name: string): string[] {
  const mounted = (after.mounts ?? []).flatMap(({ target, volume, path: top }) => {
    const rootIn = (machine: Machine | undefined) => entryOf(machine?.volumes, volume ?? '')?.root;
    return changedFilesWith(name, rootIn(before), rootIn(after), '')
      .filter((path) => isUnder(path, top))
      .map((path) => target + (top === '/' ? path : path.slice(top.length)));
  });

  return [...mounted, ...changedFilesWith(name, before?.root, after.root, '')];
}

/** An access log and a write-ahead log mention the order too. */
const isLog = (path: string) => /\/(logs?|pg_wal)\/|[._]log$/.test(path);

/** The files of the servers on its way that have gained an order's name between two worlds. */
export function filesWith(name: string, hops: readonly Hop[], before: World, after: World): OrderFile[] {
  const machines = new Set(hops.map(({ machine }) => machine).reverse());
  const files = [...machines].flatMap((machine) =>
    pathsOn(entryOf(before.machines, machine), entryOf(after.machines, machine) as Machine, name).map((path) => ({
      machine,
      path,
    })),
  );

  const stores = files.filter(({ path }) => !isLog(path));
  return stores.length > 0 ? stores : files;
}

const postgresOf = (world: World, { machine, path }: OrderFile) =>
  serversOn(entryOf(world.machines, machine) as Machine, 'postgres').find(({ datadir }) => isUnder(path, datadir));

/** The write-ahead log of the PostgreSQL server that a file belongs to. It may be a link to another disk. */
export function logDirectoryOf(world: World, file: OrderFile): OrderFile | undefined {
  const server = postgresOf(world, file);
  return server && { machine: file.machine, path: `${server.datadir}/pg_wal` };
}

/** The write-ahead logs of the PostgreSQL servers that a request has reached, wherever their tables are. */
export const logDirectoriesOn = (world: World, hops: readonly Hop[]): OrderFile[] =>
  hops.flatMap(({ machine, pid }) =>
    serversOn(entryOf(world.machines, machine) as Machine, 'postgres')
      .filter((server) => server.pid === pid)
      .map(({ datadir }) => ({ machine, path: `${datadir}/pg_wal` })),
  );

export interface Replica extends OrderFile {
  /** The standby's connection to the server that it streams from. */
  readonly link: Link;
}

/** The same file on the PostgreSQL standbys that follow its server, also through other standbys. */
export function replicasOf(world: World, file: OrderFile, seen: readonly string[] = [file.machine]): Replica[] {
  const upstream = postgresOf(world, file);
  if (!upstream) return [];

  return Object.values(world.machines)
    .filter(({ name, power }) => power === 'running' && !seen.includes(name))
    .flatMap((machine) =>
      serversOn<Postmaster>(machine, 'postgres').flatMap(({ datadir, receiver }) => {
        if (receiver?.link.machine !== file.machine || receiver.link.pid !== upstream.pid) return [];

        const path = datadir + file.path.slice(upstream.datadir.length);
        const replica = { machine: machine.name, path, link: receiver.link };
        return [replica, ...replicasOf(world, replica, [...seen, machine.name])];
      }),
    );
}
