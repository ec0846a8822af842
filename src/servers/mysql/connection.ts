import { observerOf } from '../../kernel/observer';
import { entryOf } from '../../kernel/records';
import type { MysqlBuild } from '../../machine/distribution/types';
import { killProcess } from '../../machine/units';
import { reverseLookup } from '../../network/resolve';
import type { Link } from '../../world/database';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { DiskLostError, SqlError } from '../sql/errors';
import { delayOf, dial, dialSocket, peerOf } from '../sql/link';
import { remember } from '../sql/server';
import type { Changes, Store } from '../sql/store';
import type { Result } from '../sql/table';
import { Cursor } from '../sql/tokens';
import { authenticate, grantsIn, isSame } from './accounts';
import { isOn } from './config';
import { errorOf, fail, MysqlError } from './error';
import { flavourOf } from './flavour';
import { type MysqlServer, report, storeOf } from './server';
import { Session, type SessionState } from './session';
import { commitsAtOnce, runStatement } from './statements';

export interface Login {
  /** `localhost` means the Unix socket. */
  readonly host: string;
  readonly port?: number | undefined;
  readonly socket?: string | undefined;
  readonly user: string;
  readonly password: string;
  readonly database?: string | undefined;
  /** Whose process the client is. */
  readonly osUser?: string | undefined;
}

export const LOST = 'Lost connection to MySQL server during query';

function linkTo(world: World, from: string, login: Login): Link {
  const flavour = flavourOf(entryOf(world.machines, from) as Machine);
  const { host, port = 3306, socket = flavour.socket } = login;
  const link = host === 'localhost' ? dialSocket(world, from, 'mysql', socket) : dial(world, from, 'mysql', host, port);
  if (!('failure' in link)) return link;
  const { failure } = link;
  const server = flavour.serverInErrors;
  const errno = {
    refused: 111,
    timeout: 110,
    'no-route': 113,
    prohibited: 113,
    'network-unreachable': 101,
    'no-socket': 2,
    'unknown-name': -2,
    'no-name-server': -3,
  }[failure];
  if (host === 'localhost') fail(2002, `Can't connect to local ${server} through socket '${socket}' (${errno})`);
  if (errno < 0) fail(2005, `Unknown ${server} host '${host}' (${errno})`);
  // MariaDB's library connects without blocking, and reports that it was "in progress" whatever came of it.
  const error =
    flavour.product === 'MySQL'
      ? new MysqlError(2003, `Can't connect to ${server} on '${host}:${port}' (${errno})`)
      : new MysqlError(
          2002,
          `Can't connect to ${server} on '${host}' (${failure === 'network-unreachable' ? errno : 115})`,
        );
  throw Object.assign(error, { after: delayOf(link) });
}

/** A client's connection. It works on drafts, and throws MysqlError; after StalledError it is as it was before. */
export class Connection {
  readonly link: Link;
  /** The server's. */
  readonly flavour: MysqlBuild;
  state: SessionState;
  #changes: Changes = new Map();

  constructor(world: World, from: string, login: Login) {
    this.link = linkTo(world, from, login);
    this.flavour = flavourOf(world.machines[this.link.machine] as Machine);
    const { source, machine } = this.link;
    this.state = this.#serve(world, '', (store, server) => {
      const { skip_name_resolve, skip_grant_tables } = server.settings;
      const name = source && (isOn(skip_name_resolve) ? source : (reverseLookup(world, machine, source) ?? source));
      const client = { User: login.user, Host: name ?? 'localhost' };
      const { User, Host } = isOn(skip_grant_tables)
        ? client
        : authenticate(
            store,
            this.flavour.product,
            [client.Host, source ?? client.Host],
            login.user,
            login.password,
            source ? undefined : login.osUser,
          );
      const global = grantsIn(store).filter((grant) => grant.Db === '*' && isSame(grant, { User, Host }));
      const state = {
        id: server.connections + 1,
        client,
        global,
        account: { User, Host },
        database: null,
        isInTransaction: false,
        insertId: 0,
        variables: {},
      };
      remember(store.machine, 'mysql', { ...server, connections: state.id });
      return { ...state, database: login.database ? new Session(store, server, state).database(login.database) : null };
    });
  }

  /** One statement. `slept`: how long it takes, in ms. */
  query(world: World, sql: string): Result & { slept: number } {
    observerOf(world)?.(`query ${sql}`);
    return this.#serve(world, sql, (store, idle) => {
      const server = { ...idle, questions: idle.questions + 1 };
      remember(store.machine, 'mysql', server);
      const cursor = Cursor.of(sql, 'mysql');
      const commits = commitsAtOnce(cursor);
      if (commits) {
        store.commit();
        this.#endTransaction();
      }
      const state = { ...this.state };
      const session = new Session(store, server, state);
      const result = runStatement(session, cursor);
      if (commits || (!state.isInTransaction && isOn(session.settings.autocommit))) store.commit();
      this.state = { ...state, insertId: result.insertId || state.insertId };
      this.#changes = store.changes;
      return { ...result, slept: session.slept };
    });
  }

  #endTransaction(): void {
    this.#changes = new Map();
    this.state.isInTransaction = false;
  }

  #serve<T>(world: World, sql: string, work: (store: Store, server: MysqlServer) => T): T {
    const { machine, server } = peerOf<MysqlServer>(world, this.link) ?? fail(2006, 'MySQL server has gone away');
    const store = storeOf(world, machine, server, new Map(this.#changes));
    try {
      store.check();
      return work(store, server);
    } catch (error) {
      if (error instanceof SqlError) {
        if (error.kind === 'conflict') this.#endTransaction();
        throw errorOf(error, sql, this.flavour.product, sql ? this.state.database : 'mysql');
      }
      if (!(error instanceof DiskLostError)) throw error;
      report(
        world,
        machine,
        server,
        'ERROR',
        "InnoDB: Operating system error number 5 in a file operation.\nInnoDB: Error number 5 means 'Input/output error'",
      );
      killProcess(world, machine.name, server.pid, 'ABRT');
      return fail(2013, LOST);
    }
  }
}
