/** Mounts each export from outside the cluster, and keeps the mount across a fault. */
import { entryOf } from '../../kernel/records';
import { errorText, makeDirectory } from '../../machine/files';
import type { ClientSession, Probe, ServiceClient, Target, Untried, WorldCopy } from '../../network/clients';
import { interfacesOf } from '../../network/interfaces';
import { isUnder } from '../../storage/mounts';
import type { Machine } from '../../world/machine';
import { exportsFor, exportTable } from '../nfs/access';
import { givenFsid } from '../nfs/exports';
import { mountShare } from '../nfs/mount';
import { callAt, NFS_PORT } from '../nfs/rpc';
import { ETAB } from '../nfs/state';
import { fileSession, mountAt } from './files';

const exportedBy = ({ server, foreign }: Target): string[] =>
  [...new Set(exportTable(server).map(({ path }) => path))]
    .filter((path) => !foreign.some((directory) => isUnder(path, directory)))
    .sort();

const probe: Probe = {
  paths: [ETAB],
  /** The exports that some other machine may mount. Which machines are meant to is not for the judge to say. */
  request(world, target) {
    const { server } = target;
    const sources = Object.values(world.machines)
      .flatMap((machine) => (machine.name === server.name ? [] : interfacesOf(world, machine)))
      .flatMap(({ addresses }) => addresses)
      .filter(({ address }) => !/^(127\.|::1$|fe80:)/.test(address));
    const exported = exportedBy(target);
    const offered = exported.filter((path) =>
      sources.some(({ address }) => exportsFor(world, server, address).some((each) => each.path === path)),
    );
    // A server that has no export yet has nothing to refuse.
    return { path: '/', status: offered.length > 0 || exported.length === 0 ? 200 : 403, text: offered.join('\n') };
  },
  check({ status, text }, expected, address) {
    const hasAll = (expected?.text.split('\n') ?? []).every((path) => path === '' || text.split('\n').includes(path));
    return status < 400 && hasAll ? null : { kind: 'no-export', address };
  },
};

export const nfsClient: ServiceClient = {
  speaksTo: ({ port }) => port === NFS_PORT,
  probe,
  open: (copy, target) => exportedBy(target).map((path) => open(copy, target, path)),
};

function open(copy: WorldCopy, { address, clients }: Target, path: string): ClientSession | Untried {
  const target = `/mnt/stress-${address}-${encodeURIComponent(path)}`;
  const mountOn = (name: string) => mountAt(entryOf(copy.world.machines, name) as Machine, target);
  const ensureMounted = (name: string) => !!mountOn(name) || (!!address && mount(copy, name, address, path, target));
  const client = clients.find(ensureMounted);
  if (client === undefined)
    return {
      untried: {
        ko: `클러스터 밖의 머신에서 마운트할 수 없어 NFS 공유(${path})를 사용해 보지 못했습니다.`,
        en: `No machine outside the cluster could mount the export ${path}, so its use was not tried.`,
      },
    };
  const files = fileSession(copy, target);
  return {
    directory: path,
    // The client's own machine may have been restarted.
    write: (key) => (ensureMounted(client) ? files.write(key, client) : { outcome: 'unknown' }),
    read: () => files.read(client),
    error: () => (mountOn(client)?.volume.failure === 'ESTALE' ? errorText.ESTALE : undefined),
  };
}

function mount(copy: WorldCopy, client: string, address: string, path: string, target: string): boolean {
  if (entryOf(copy.world.machines, client)?.power !== 'running') return false;
  const answer = callAt(copy.world, client, address, 'nfs', NFS_PORT);
  const exports = typeof answer === 'string' ? [] : exportsFor(copy.world, answer.server, answer.source);
  if (!exports.some((each) => each.path === path)) return false;
  // Version 4 counts paths from the export with fsid=0, and version 3 from the server's root.
  const root = exports.find((each) => givenFsid(each) === '0' && isUnder(path, each.path));
  return copy.transact((world) => {
    const machine = entryOf(world.machines, client) as Machine;
    makeDirectory(machine, target, { time: world.epoch + world.now, parents: true });
    return [path.slice(root?.path.length), path].some(
      (remote) => !mountShare(world, machine, { source: `${address}:${remote}`, target, type: 'nfs', options: [] }),
    );
  });
}
