import { entryOf } from '../../kernel/records';
import { profileOf } from '../../machine/distribution/profile';
import { inPrefix } from '../../network/addresses';
import { interfacesOf, LOOPBACK } from '../../network/interfaces';
import { reverseLookup } from '../../network/resolve';
import type { Link } from '../../world/database';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { delayOf, dial, dialSocket, type NoLink, peerOf } from '../sql/link';
import { accessTo, databasesIn, rolesIn } from './catalogue';
import { ruleFor } from './config';
import { PostgresError } from './error';
import { Instance } from './instance';
import { encryptionOf, hashOf, SCRAM } from './passwords';
import { socketIn } from './paths';
import type { Postmaster } from './postmaster';

export interface Login {
  /** With a slash first: the directory of the Unix socket. */
  readonly host: string;
  readonly port: number;
  /** If `host` is a list with a port for each. */
  readonly ports?: readonly number[];
  /** `target_session_attrs`. */
  readonly target?: string | undefined;
  readonly connectTimeout?: string | undefined;
  readonly user: string;
  readonly password?: string | undefined;
  readonly database: string;
  /** Whose process the client is. */
  readonly osUser: string;
  /** A connection to a walsender, which belongs to no database. */
  readonly isReplication?: boolean;
  readonly applicationName?: string | undefined;
}

export const LOST =
  'server closed the connection unexpectedly\n\tThis probably means the server terminated abnormally\n\tbefore or while processing the request.';
const NO_PASSWORD = 'fe_sendauth: no password supplied';
const REASONS: Readonly<Record<NoLink['failure'], string>> = {
  'no-socket': 'No such file or directory',
  refused: 'Connection refused',
  timeout: 'Connection timed out',
  'no-route': 'No route to host',
  prohibited: 'No route to host',
  'network-unreachable': 'Network is unreachable',
  'unknown-name': 'Name or service not known',
  'no-name-server': 'Temporary failure in name resolution',
};

const hostText = (host: string, address?: string) => `"${host}"${address === host ? '' : ` (${address})`}`;

/** From version 14 on libpq begins with the connection that it speaks of. */
export function preamble(client: Machine, { host, port }: Login, address?: string): string {
  if (profileOf(client).postgresql.major < 14) return '';
  return `connection to server ${address ? `at ${hostText(host, address)}, port ${port}` : `on socket "${socketIn(host, port)}"`} failed: `;
}

function unreachable(client: Machine, login: Login, { failure, address }: NoLink): string {
  const { host, port } = login;
  if (failure.includes('name')) return `could not translate host name "${host}" to address: ${REASONS[failure]}`;
  const start = preamble(client, login, address);
  const [local, remote] = start
    ? ['locally and accepting connections on that socket', 'on that host and accepting TCP/IP connections']
    : [
        `locally and accepting\n\tconnections on Unix domain socket "${socketIn(host, port)}"`,
        `on host ${hostText(host, address)} and accepting\n\tTCP/IP connections on port ${port}`,
      ];
  return `${start || 'could not connect to server: '}${REASONS[failure]}\n\tIs the server running ${address ? remote : local}?`;
}

/** What pg_hba.conf may call a client besides its address: its host name, its domains, and keywords. */
function namesOf(world: World, server: Machine, source: string): string[] {
  const own = [LOOPBACK, ...interfacesOf(world, server)].flatMap(({ addresses }) => addresses);
  const host = reverseLookup(world, server.name, source);
  return [
    ...(host ? [host, ...[...host.matchAll(/\./g)].map(({ index }) => host.slice(index))] : []),
    ...(own.some(({ address }) => address === source) ? ['samehost'] : []),
    ...(own.some(({ address, prefix }) => inPrefix(source, address, prefix)) ? ['samenet'] : []),
  ];
}

/** Why the server turns a client away. */
function objection(
  instance: Instance,
  { source }: Link,
  { user, password, database, osUser, isReplication }: Login,
): string | undefined {
  const { store, server } = instance;
  const mostSenders = instance.amount('max_wal_senders');
  if (isReplication && (server.senders?.length ?? 0) >= mostSenders)
    return `number of requested standby connections exceeds max_wal_senders (currently ${mostSenders})`;
  const client = source ? { address: source, names: namesOf(store.world, store.machine, source) } : undefined;
  const { method } = ruleFor(server.rules, isReplication ? null : database, user, client) ?? {};
  const role = rolesIn(store).find(({ rolname }) => rolname === user);
  if (!method || method === 'reject') {
    const who = `host "${source ?? '[local]'}", user "${user}"`;
    const encryption = profileOf(store.machine).postgresql.major < 14 ? 'SSL off' : 'no encryption';
    return isReplication
      ? `${method ? 'pg_hba.conf rejects replication connection for' : 'no pg_hba.conf entry for replication connection from'} ${who}, ${encryption}`
      : `${method ? 'pg_hba.conf rejects connection' : 'no pg_hba.conf entry'} for ${who}, database "${database}", ${encryption}`;
  }
  if (method === 'peer' || method === 'ident') {
    // No machine runs an ident server.
    if (source || user !== osUser) return `${source ? 'Ident' : 'Peer'} authentication failed for user "${user}"`;
  } else if (method !== 'trust') {
    if (!password) return NO_PASSWORD;
    const encryption = method === SCRAM ? SCRAM : encryptionOf(role?.rolpassword ?? '');
    if (role?.rolpassword !== hashOf(password, user, encryption))
      return `password authentication failed for user "${user}"`;
  }
  if (!role?.rolcanlogin) return `role "${user}" ${role ? 'is not permitted to log in' : 'does not exist'}`;
  if (isReplication)
    return role.rolsuper || role.rolreplication
      ? undefined
      : 'must be superuser or replication role to start walsender';
  const found = databasesIn(store).find(({ datname }) => datname === database);
  if (!found || database === 'template0')
    return `database "${database}" ${found ? 'is not currently accepting connections' : 'does not exist'}`;
  const mayConnect = role.rolsuper || ['', user].some((name) => accessTo(found).get(name)?.includes('c'));
  return mayConnect
    ? undefined
    : `permission denied for database "${database}"\nDETAIL:  User does not have CONNECT privilege.`;
}

/** Opens the socket. Throws PostgresError. */
export function dialServer(world: World, from: string, login: Login): Link {
  const { host, port } = login;
  const client = entryOf(world.machines, from) as Machine;
  const link = host.startsWith('/')
    ? dialSocket(world, from, 'postgres', socketIn(host, port))
    : dial(world, from, 'postgres', host, port);
  if ('failure' in link)
    throw Object.assign(new PostgresError(unreachable(client, login, link), 'unreachable'), { after: delayOf(link) });
  return link;
}

/** Throws PostgresError if the connection is reset, and StalledError while nobody answers. */
export function instanceAt(world: World, link: Link): Instance {
  const peer = peerOf<Postmaster>(world, link);
  if (!peer) throw new PostgresError(LOST, 'lost');
  return new Instance(world, peer.machine, peer.server);
}

/** Authenticates a client. Throws PostgresError. */
export function admit(instance: Instance, link: Link, login: Login): void {
  const isClosed = instance.server.isStandby && instance.setting('hot_standby') === 'off';
  const reason = isClosed ? closedMessage(instance.machine) : objection(instance, link, login);
  if (!reason) return;
  const start = preamble(entryOf(instance.world.machines, link.from) as Machine, login, link.address);
  if (reason === NO_PASSWORD) throw new PostgresError(start + reason, 'no-password');
  instance.log(`FATAL:  ${reason}`);
  throw new PostgresError(`${start}FATAL:  ${reason}`, isClosed ? 'not-ready' : 'rejected');
}

function closedMessage(machine: Machine): string {
  return profileOf(machine).postgresql.major < 14
    ? 'the database system is starting up'
    : 'the database system is not accepting connections\nDETAIL:  Hot standby mode is disabled.';
}
