/** The check `exports`: an NFS server grants a directory to a whole network, and to nobody outside it. */
import { entryOf } from '../../kernel/records';
import { type Cidr, parseCidr } from '../../network/addresses';
import { resolveHost } from '../../network/resolve';
import { exportsFor, exportTable } from '../../servers/nfs/access';
import { hasSwitch } from '../../servers/nfs/exports';
import { fnmatch } from '../../shell/fnmatch';
import { isUnder } from '../../storage/mounts';
import type { Translated } from '../../text/translated';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Behaviour } from '../format/model';
import type { Failure } from './failure';
import { networkSamples } from './network-samples';

type Share = NonNullable<Behaviour['exports']>;

/** An export may also name its clients by a host name, or by a pattern for the names of existing machines. */
function clientsNamedBy(server: Machine, world: World): string {
  const named = exportTable(server).flatMap(({ client }) => [client, ...resolveHost(world, server.name, client)]);
  const existing = Object.values(world.machines)
    .flatMap(({ network }) => network.nics)
    .flatMap(({ addresses }) => addresses.map(({ address }) => address));

  return [...named, ...existing].join(' ');
}

function wrongGrant({ to, writable }: Share, path: string, server: Machine, world: World): Translated | null {
  const { inside, outside } = networkSamples(parseCidr(to) as Cidr, clientsNamedBy(server, world));

  for (const address of inside) {
    const grant = exportsFor(world, server, address).find((entry) => entry.path === path);
    if (!grant)
      return {
        ko: `${path} 디렉터리를 ${to} 전체에 내보내지는 않습니다. 예를 들어 ${address} 주소가 빠져 있습니다.`,
        en: `${path} is not exported to all of ${to}. For example, ${address} is left out.`,
      };

    if (writable === true && !hasSwitch(grant, 'rw'))
      return { ko: `${address}에는 ${path} 공유가 읽기 전용입니다.`, en: `${path} is read-only for ${address}.` };
    if (writable === false && hasSwitch(grant, 'rw'))
      return { ko: `${address}에서 ${path} 공유에 쓸 수 있습니다.`, en: `${path} is writable for ${address}.` };
  }

  for (const address of outside) {
    // An export of a parent or a subdirectory opens the same files.
    const grant = exportsFor(world, server, address).find(
      (entry) => isUnder(path, entry.path) || isUnder(entry.path, path),
    );
    if (grant)
      return {
        ko: `${grant.path} 디렉터리를 내보내는 대상(${grant.client || '*'})에 ${to} 밖의 클라이언트도 포함됩니다.`,
        en: `${grant.path} is exported to ${grant.client || '*'}, which admits clients outside ${to}.`,
      };
  }
  return null;
}

export function exportFailure(share: Share, world: World): Failure | null {
  const { machine, directory } = share;
  const look = { machine, text: 'exportfs -v' };

  const server = entryOf(world.machines, machine);
  const table = server?.power === 'running' ? exportTable(server) : [];
  const paths = new Set(table.map(({ path }) => path).filter((path) => fnmatch(directory, path)));
  if (!server || paths.size === 0) {
    const ko = `${machine}에서 ${directory} 디렉터리를 내보내지 않습니다.`;
    return { reason: { ko, en: `${machine} doesn't export ${directory}.` }, look };
  }

  for (const path of paths) {
    const reason = wrongGrant(share, path, server, world);
    if (reason) return { reason, look };
  }
  return null;
}
