/** Chooses the service that takes orders, and opens the judge's clients on the nodes that offer it. */
import { entryOf } from '../../kernel/records';
import { parentPath, peekInode, volumeAt } from '../../machine/files';
import { type ClientSession, clientFor, type Untried, type WorldCopy } from '../../network/clients';
import { fileSession, mountAt } from '../../servers/clients/files';
import { CUSTOMERS_TABLE } from '../../servers/clients/tables';
import { serversOn } from '../../servers/sql/server';
import { fsync } from '../../storage/fsync';
import type { Translated } from '../../text/translated';
import type { Machine } from '../../world/machine';
import type { Customers, DataCopy } from '../../world/orders';
import type { World } from '../../world/world';
import { socketsOf } from '../judge/listeners';
import type { Observation, ServiceState } from '../judge/observe';
import { storageAt } from '../judge/request';
import { directoriesOf } from '../judge/services';
import { hasForeignTable, ORDERS, orderTablesIn, orderText } from './contents';
import { copiesOf } from './copies';
import { addressOf, serversOf } from './servers';

export type Shop = Pick<Customers, 'service' | 'place'>;

export interface OrderSession {
  readonly server: string;
  readonly client: ClientSession;
  /** Changes when the mount or the server process does. */
  readonly connection: string;
  /** Carries on with a write that had to wait, and tells whether it is done. */
  finishWrite(id: string): boolean;
}

const FILES = { folder: ORDERS, prefix: '', contentOf: orderText };
const DIALECTS = ['postgres', 'mysql'] as const;

const NO_DATABASE: Translated = {
  ko: '관리자 계정으로 주문용 데이터베이스(customers)를 만들 수 없습니다.',
  en: 'The database for the orders (customers) could not be created with the administrator’s account.',
};

const FOREIGN_TABLE: Translated = {
  ko: 'customers 데이터베이스에 직접 만들거나 수정한 orders 테이블이 있습니다. 이 테이블에는 주문을 기록하지 않습니다.',
  en: 'The database customers has an orders table of your own. Customers don’t write to it.',
};

function shopsOf({ world }: Observation, { service, holders }: ServiceState): Shop[] {
  const holder = entryOf(world.machines, holders[0] ?? '');
  if (!holder) return [];

  // Nothing says that the instances of a plain clone are meant to have the same rows.
  const sockets = service.kind === 'clone' ? [] : socketsOf(holder, service);
  const tables = DIALECTS.flatMap((kind) =>
    serversOn(holder, kind)
      .filter(({ pid }) => sockets.some((socket) => socket.pid === pid))
      .map(({ datadir }) => ({ kind, directory: datadir, database: CUSTOMERS_TABLE.database })),
  );
  const directories = directoriesOf(service)
    .filter((directory) => mountAt(holder, directory))
    .map((directory) => ({ kind: 'files' as const, directory: `${directory}/${ORDERS}` }));

  return [...tables, ...directories].map((place) => ({ service: service.id, place }));
}

/** A database comes first, since a file system beside it is usually its data directory. */
export function findShop(observation: Observation): Shop | undefined {
  const shops = observation.services.flatMap((state) => shopsOf(observation, state));
  return shops.find(({ place }) => place.kind !== 'files') ?? shops[0];
}

function openFiles(copy: WorldCopy, { place }: Shop, { name }: Machine): OrderSession[] {
  const directory = parentPath(place.directory);
  const machineIn = (world: World) => entryOf(world.machines, name) as Machine;
  const mount = mountAt(machineIn(copy.world), directory);
  if (!mount) return [];

  const client = fileSession(copy, directory, FILES);
  const finishWrite = (id: string) => {
    if (!client.read(name)?.includes(id)) return false;

    // A blocked fsync returns when the disk answers, long before the kernel's own writeback is due.
    const error = copy.transact((world) => fsync(world, machineIn(world), `${place.directory}/${id}`));

    const { dirty, failure, nfs } = volumeAt(machineIn(copy.world), directory) ?? {};
    return !error && !failure && !(nfs && dirty);
  };
  return [{ server: name, client, connection: String(mount.volume.id), finishWrite }];
}

function openTable(copy: WorldCopy, shop: Shop, server: Machine, observation: Observation): (OrderSession | Untried)[] {
  const instance = DIALECTS.flatMap((kind) => serversOn(server, kind)).find(
    ({ datadir }) => datadir === shop.place.directory,
  );
  const socket = server.network.sockets.find(({ pid, protocol }) => pid === instance?.pid && protocol === 'tcp');
  if (!socket) return [];
  if (hasForeignTable(shop.place, peekInode(server, shop.place.directory))) return [{ untried: FOREIGN_TABLE }];

  // An address that two nodes have leads to only one of them, so each side's customers then use its local socket.
  const entrance = addressOf(observation, shop.service);
  const address = entrance?.holders.length === 1 ? entrance.address : undefined;
  const clients = entrance?.answers.map(({ client }) => client) ?? [];
  const target = { server, socket, address, clients, ...storageAt('', []) };

  return (clientFor(socket)?.open?.(copy, target, CUSTOMERS_TABLE) ?? []).map((client) => {
    if (!('write' in client)) return { untried: NO_DATABASE };

    const finishWrite = (id: string) => !!client.read(server.name)?.includes(id);
    return { server: server.name, client, connection: `${server.boot}:${socket.pid}`, finishWrite };
  });
}

/** Sessions are reopened for each round, so that all the customers' state is in the world. */
export function openSessions(copy: WorldCopy, observation: Observation, shop: Shop): (OrderSession | Untried)[] {
  const open = shop.place.kind === 'files' ? openFiles : openTable;
  return serversOf(observation, shop.service).flatMap((server) => open(copy, shop, server, observation));
}

/** The copies below the nodes that take orders, and those of PostgreSQL's standbys. */
export function copiesInUse({ world }: WorldCopy, { place }: Shop, sessions: readonly OrderSession[]): DataCopy[] {
  const hasTable = (machine: Machine) =>
    place.kind === 'postgres' &&
    orderTablesIn(peekInode(machine, place.directory)).some(({ database }) => database === place.database);

  return Object.values(world.machines)
    .filter((machine) => sessions.some(({ server }) => server === machine.name) || hasTable(machine))
    .flatMap((machine) => copiesOf(world, machine, place.directory));
}
