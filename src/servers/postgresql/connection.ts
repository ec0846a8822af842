import { entryOf } from '../../kernel/records';
import { profileOf } from '../../machine/distribution/profile';
import { killProcess } from '../../machine/units';
import { reverseLookup } from '../../network/resolve';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { DiskLostError, SqlError } from '../sql/errors';
import { delayOf, dial, dialSocket, type Link, type NoLink, peerOf } from '../sql/link';
import type { Changes, Store } from '../sql/store';
import type { Result } from '../sql/table';
import { Cursor } from '../sql/tokens';
import { accessTo, databasesIn, hashOf, rolesIn } from './catalogue';
import { ruleFor } from './config';
import { errorOf, PostgresError } from './error';
import { socketIn } from './paths';
import { type Postmaster, report, storeOf } from './server';
import { Session, type SessionState } from './session';
import { runStatement } from './statements';

export interface Login {
  /** With a slash first: the directory of the Unix socket. */
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly password?: string | undefined;
  readonly database: string;
  /** Whose process the client is. */
  readonly osUser: string;
}

const LOST =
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
function preamble(client: Machine, { host, port }: Login, address?: string): string {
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

/** Why the server turns a client away. */
function objection(
  store: Store,
  { rules }: Postmaster,
  { source, machine }: Link,
  { user, password, database, osUser }: Login,
): string | undefined {
  const client = source ? { address: source, name: reverseLookup(store.world, machine, source) } : undefined;
  const { method } = ruleFor(rules, database, user, client) ?? {};
  const role = rolesIn(store).find(({ rolname }) => rolname === user);
  if (!method || method === 'reject')
    return `${method ? 'pg_hba.conf rejects connection' : 'no pg_hba.conf entry'} for host "${source ?? '[local]'}", user "${user}", database "${database}", SSL off`;
  if (method === 'peer' || method === 'ident') {
    // No machine runs an ident server.
    if (source || user !== osUser) return `${source ? 'Ident' : 'Peer'} authentication failed for user "${user}"`;
  } else if (method !== 'trust') {
    if (!password) return NO_PASSWORD;
    if (role?.rolpassword !== hashOf(password, user)) return `password authentication failed for user "${user}"`;
  }
  if (!role?.rolcanlogin) return `role "${user}" ${role ? 'is not permitted to log in' : 'does not exist'}`;
  const found = databasesIn(store).find(({ datname }) => datname === database);
  if (!found || database === 'template0')
    return `database "${database}" ${found ? 'is not currently accepting connections' : 'does not exist'}`;
  const mayConnect = role.rolsuper || ['', user].some((name) => accessTo(found).get(name)?.includes('c'));
  return mayConnect
    ? undefined
    : `permission denied for database "${database}"\nDETAIL:  User does not have CONNECT privilege.`;
}

/** A client's connection. It works on drafts, and throws PostgresError; after StalledError it is as it was before. */
export class Connection {
  state: SessionState;
  readonly isSuperuser: boolean;
  #changes: Changes = new Map();

  constructor(
    world: World,
    from: string,
    readonly login: Login,
  ) {
    const { host, port, user, database } = login;
    const client = entryOf(world.machines, from) as Machine;
    const link = host.startsWith('/')
      ? dialSocket(world, from, 'postgres', socketIn(host, port))
      : dial(world, from, 'postgres', host, port);
    if ('failure' in link)
      throw Object.assign(new PostgresError(unreachable(client, login, link), 'unreachable'), { after: delayOf(link) });
    this.state = { link, user, database, transaction: '', settings: {} };
    this.isSuperuser = this.#serve(world, '', (store, server) => {
      const reason = objection(store, server, link, login);
      if (!reason) return new Session(store, server, this.state).role.rolsuper;
      const start = preamble(client, login, link.address);
      if (reason === NO_PASSWORD) throw new PostgresError(start + reason, 'no-password');
      report(world, store.machine, server, `FATAL:  ${reason}`);
      throw new PostgresError(`${start}FATAL:  ${reason}`, 'rejected');
    });
  }

  /** One statement. `slept`: how long it takes, in ms. */
  query(world: World, sql: string): Result & { notices: string; slept: number } {
    const state = { ...this.state };
    try {
      return this.#serve(world, sql, (store, server) => {
        const session = new Session(store, server, state);
        const result = runStatement(session, Cursor.of(sql, 'postgres'));
        if (!state.transaction) store.commit();
        [this.state, this.#changes] = [state, store.changes];
        return { ...result, notices: session.notices, slept: session.slept };
      });
    } catch (error) {
      if (error instanceof PostgresError)
        [this.state.transaction, this.#changes] = [this.state.transaction && state.transaction && '!', new Map()];
      throw error;
    }
  }

  /** What psql and pg_dump learn from the system's catalogues. */
  inspect<T>(world: World, look: (session: Session) => T): T {
    return this.#serve(world, '', (store, server) => look(new Session(store, server, this.state)));
  }

  #serve<T>(world: World, sql: string, work: (store: Store, server: Postmaster) => T): T {
    const peer = peerOf<Postmaster>(world, this.state.link);
    if (!peer) throw new PostgresError(LOST, 'lost');
    const store = storeOf(world, peer.machine, peer.server, new Map(this.#changes));
    try {
      store.check();
      return work(store, peer.server);
    } catch (error) {
      if (error instanceof SqlError) throw errorOf(error, sql);
      if (!(error instanceof DiskLostError)) throw error;
      const panic = 'PANIC:  could not fdatasync log file: Input/output error';
      report(world, peer.machine, peer.server, panic);
      killProcess(world, peer.machine.name, peer.server.pid, 'ABRT');
      throw new PostgresError(`${panic}\n${LOST}`, 'lost');
    }
  }
}
