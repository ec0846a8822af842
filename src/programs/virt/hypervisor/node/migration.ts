/** Moves a guest between nodes: a paused copy waits at the destination, receives the memory, and takes over. */

import { record } from '../../../../kernel/history';
import { plain } from '../../../../kernel/plain';
import { entryOf } from '../../../../kernel/records';
import { appendDomainLog, libvirtLine } from '../../../../machine/domain-log';
import { peekInode, volumeAt } from '../../../../machine/files';
import { pause, powerOn, resume } from '../../../../machine/power';
import { machineOf } from '../../../../machine/units';
import { checkEstablished } from '../../../../network/reach';
import { closeSocketsOf, listen, listenerAt } from '../../../../network/sockets';
import type { Machine } from '../../../../world/machine';
import type { Migration, Qemu } from '../../../../world/qemu';
import type { World } from '../../../../world/world';
import { uuidFrom } from '../domains';
import type { Connection } from '../libvirt/connection';
import {
  createDomain,
  defineDomain,
  findDomain,
  isPersistent,
  mustRun,
  onDomain,
  undefineDomain,
} from '../libvirt/domain';
import { definitionOf } from '../libvirt/domain-xml';
import { invalid, LibvirtError, notSimulated } from '../libvirt/errors';
import { dial } from '../libvirt/remote';
import { USED_MEMORY } from '../libvirt/usage';
import { cancelMigration, watchMigration } from './migration-job';
import { QEMU } from './ports';
import { startProblem } from './start-problem';
import { changeLibvirt, stopDomain } from './view';

export interface MigrationRequest {
  readonly name: string;
  readonly source: Connection;
  readonly destination: Connection;
  /** `paused` stops the guest for the transfer. `offline` moves only its definition. */
  readonly mode: 'live' | 'paused' | 'offline';
  readonly persists: boolean;
  readonly undefinesSource: boolean;
  readonly staysPaused: boolean;
  readonly isUnsafe: boolean;
  /** The memory goes through the connection to libvirtd, and needs no port of its own. */
  readonly isTunnelled: boolean;
  readonly dataUri: string | undefined;
  /** MiB/s. */
  readonly bandwidth: number | undefined;
  /** After this long, a live migration goes on with the guest paused. */
  readonly timeoutMs: number | undefined;
  progress(percent: number): Promise<void>;
}

const FIRST_PORT = 49152;
/** Gigabit Ethernet, in MiB/s. */
const LINK_SPEED = 112;
const SETUP_MS = 700;
/** The pause at the end of a live migration. */
const SWITCH_MS = 100;
const ROUND_MS = 500;
/** libvirt gives up a silent peer after five keepalive messages, five seconds apart. */
const KEEPALIVE_MS = 30_000;

/** Throws LibvirtError. */
export async function migrate(request: MigrationRequest): Promise<void> {
  const { name, source, destination } = request;
  const { process } = source;
  check(request);
  if (request.mode === 'offline') {
    destination.transact((world, host) => void defineDomain(world, host, configOf(request)));
    if (request.undefinesSource && isPersistent(findDomain(source.world, name))) onDomain(source, name, undefineDomain);
    return;
  }

  const { host, port } = dataEndpoint(request);
  process.transact((world) => prepare(world, request, port));
  try {
    await process.sleep(SETUP_MS);
    const { address } = await dial(process, source.host.name, host, port);
    await transfer(request, address, port);
    process.transact((world) => switchOver(world, request));
  } catch (error) {
    if (!(error instanceof LibvirtError)) throw error;
    process.transact((world) => {
      for (const end of [destination, source]) cancelMigration(world, machineOf(world, end.host.name), name);
    });
    throw error;
  }
}

const configOf = ({ source, name }: MigrationRequest) =>
  definitionOf(source.host, findDomain(source.world, name), 'config');

/** libvirt can't know whether a block device is shared, and trusts that it is. */
function isShared(node: Machine, path: string): boolean {
  const volume = volumeAt(node, path);
  return peekInode(node, path)?.kind === 'block' || !!volume?.nfs || volume?.type === 'gfs2';
}

function check({ name, source, destination, mode, persists, isUnsafe }: MigrationRequest): void {
  if (mode !== 'offline') mustRun(findDomain(source.world, name));
  else if (!persists) throw invalid('offline migration must be specified with the persistent flag set');

  const qemu = entryOf(source.host.qemu, name);
  if (qemu?.migration)
    throw new LibvirtError(
      'Timed out during operation: cannot acquire state change lock (held by monitor=remoteDispatchDomainMigratePerform3Params)',
    );
  if (mode !== 'offline' && !isUnsafe && qemu?.disks.some((disk) => !isShared(source.host, disk.source)))
    throw new LibvirtError('Unsafe migration: Migration without shared storage is unsafe');
  if (source.host.name === destination.host.name)
    throw new LibvirtError(
      `internal error: Attempt to migrate guest to the same host ${uuidFrom(`${source.host.name}/uuid`, 'a')}`,
    );
  if (source.host.kind !== 'guest' || destination.host.kind !== 'guest')
    throw notSimulated('a migration to or from the host');
}

/** Unless it is told otherwise, the source sends to the name that the destination calls itself by. */
function dataEndpoint({ destination, dataUri, isTunnelled }: MigrationRequest): { host: string; port: number } {
  if (isTunnelled && destination.remote) return destination.remote;
  const node = destination.host;
  let free = FIRST_PORT;
  while (listenerAt(node, '0.0.0.0', free, 'tcp')) free++;

  if (dataUri === undefined) {
    if (node.hostname.startsWith('localhost'))
      throw new LibvirtError(
        'internal error: hostname on destination resolved to localhost, but migration requires an FQDN',
      );
    return { host: node.hostname, port: free };
  }

  const [, scheme, host, port] = /^(\w+):(?:\/\/)?([^:/]*)(?::(\d{1,5}))?/.exec(dataUri) ?? [];
  if (!scheme) throw new LibvirtError(`invalid argument: missing scheme in migration URI: ${dataUri}`);
  if (scheme === 'rdma' || scheme === 'unix') throw notSimulated(`a migration over ${scheme}`);
  if (scheme !== 'tcp')
    throw new LibvirtError(`argument unsupported: unsupported scheme ${scheme} in migration URI ${dataUri}`);
  if (!host) throw new LibvirtError(`invalid argument: missing host in migration URI: ${dataUri}`);
  return { host, port: Number(port ?? 0) || free };
}

function prepare(world: World, { name, source, destination, isTunnelled }: MigrationRequest, port: number): void {
  const from = machineOf(world, source.host.name);
  const to = machineOf(world, destination.host.name);
  const outgoing = entryOf(from.qemu, name) as Qemu;
  const definition = definitionOf(from, findDomain(source.world, name));
  changeLibvirt(world, to, (view) =>
    createDomain(view, to, definition, ({ guest }) => {
      const problem = startProblem(view, to, guest, outgoing.os.bootId);
      if (problem) return problem;
      guest.stateReason = 'migrating';
      powerOn(view, name);
      pause(view, name);
      return undefined;
    }),
  );

  const incoming = entryOf(to.qemu, name) as Qemu;
  if (
    !isTunnelled &&
    !listen(to, { protocol: 'tcp', address: '*', port, process: QEMU, pid: incoming.pid, unit: null })
  )
    throw new LibvirtError(
      "internal error: unable to execute QEMU command 'migrate-incoming': Failed to bind socket: Address already in use",
    );

  const client = { machine: source.process.machineName, pid: source.process.pid };
  const job = { client, startedAt: world.now, wasRunning: !outgoing.isPaused, sentMib: 0 };
  outgoing.migration = { ...job, role: 'source' };
  incoming.migration = { ...job, role: 'destination' };
  appendDomainLog(world, from, name, libvirtLine(world, 'initiating migration'));
  for (const node of [from, to]) watchMigration(world, node, name);
}

/** The source's job, while both ends still take part. Throws LibvirtError. */
function jobOf(world: World, { name, source, destination }: MigrationRequest): Migration {
  const outgoing = entryOf(machineOf(world, source.host.name).qemu, name);
  if (!outgoing) throw new LibvirtError('operation failed: domain is not running');
  if (!outgoing.migration) throw new LibvirtError("operation aborted: job 'migration out' canceled by client");
  if (!entryOf(destination.host.qemu, name)?.migration)
    throw new LibvirtError("operation failed: job 'migration out' failed: Unable to write to socket: Broken pipe");
  return outgoing.migration;
}

async function transfer(request: MigrationRequest, address: string, port: number): Promise<void> {
  const { name, source, mode, timeoutMs = Number.POSITIVE_INFINITY } = request;
  const { process } = source;
  let heardAt = process.world.now;
  for (let percent = 0; percent < 100;) {
    const { startedAt } = jobOf(process.world, request);
    const { memoryMib, migrationLimits } = findDomain(source.world, name);
    if (mode === 'paused' || process.world.now - startedAt >= timeoutMs) source.transact((view) => pause(view, name));
    await process.sleep(ROUND_MS);

    if (checkEstablished(process.world, source.host.name, address, port).kind !== 'connected') {
      if (process.world.now - heardAt < KEEPALIVE_MS) continue;
      throw new LibvirtError('operation failed: Lost connection to destination host');
    }
    heardAt = process.world.now;
    const speed = Math.min(LINK_SPEED, request.bandwidth || migrationLimits?.bandwidth || LINK_SPEED);
    percent = process.transact((world) => {
      const job = jobOf(world, request);
      job.sentMib += (speed * ROUND_MS) / 1000;
      return Math.min(100, Math.floor((100 * job.sentMib) / (memoryMib * USED_MEMORY)));
    });
    await request.progress(percent);
  }
}

function switchOver(world: World, request: MigrationRequest): void {
  const { name, source, destination } = request;
  const { wasRunning, startedAt, sentMib } = jobOf(world, request);
  const from = machineOf(world, source.host.name);
  const to = machineOf(world, destination.host.name);
  const config = configOf(request);

  const elapsedMs = world.now - startedAt;
  const downtimeMs = request.mode === 'paused' ? elapsedMs - SETUP_MS : SWITCH_MS;
  for (const [role, node] of [
    ['source', from],
    ['destination', to],
  ] as const) {
    const domain = entryOf(node.libvirt?.domains, name) as Machine;
    const usedMib = Math.min(sentMib, domain.memoryMib * USED_MEMORY);
    domain.completedMigration = { role, elapsedMs, setupMs: SETUP_MS, downtimeMs, sentMib: usedMib };
  }

  const incoming = entryOf(to.qemu, name) as Qemu;
  incoming.os = structuredClone(plain((entryOf(from.qemu, name) as Qemu).os));
  delete incoming.migration;
  closeSocketsOf(to, incoming.pid);

  if (request.undefinesSource)
    changeLibvirt(world, from, (view) => undefineDomain({ world: view, host: from, guest: findDomain(view, name) }));
  stopDomain(world, from, name, 'migrated');
  changeLibvirt(world, to, (view) => {
    if (request.persists) defineDomain(view, to, config);
    if (wasRunning && !request.staysPaused) resume(view, name);
    findDomain(view, name).stateReason = 'migrated';
  });
  record(world, 'guest.migrated', to.name, { domain: name, from: from.name });
}
