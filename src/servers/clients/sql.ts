/**
 * Inserts rows and reads them back. The test knows no application's password, so the administrator first gives it a
 * database and an account. It reconnects for each statement, as a connection pool does after a failover.
 */
import { entryOf } from '../../kernel/records';
import type { ClientSession, Target, Untried, WorldCopy } from '../../network/clients';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { StalledError } from '../sql/errors';
import { DatabaseError } from '../sql/link';
import { type Server, serversOn } from '../sql/server';
import type { Result } from '../sql/table';
import type { Dialect } from '../sql/tokens';
import { TEST_TABLE } from './tables';

/** `awaited`: the commit is not confirmed until a standby has this position. */
type Reply = Result & { awaited?: number };

interface Connection {
  query(world: World, sql: string): Reply;
  isConfirmed?(world: World, awaited: number): boolean;
}

export interface SqlDriver {
  readonly dialect: Dialect;
  /** Through the Unix socket, as root can on the server's machine. */
  asAdministrator(world: World, machine: Machine, server: Server, database?: string): Connection;
  asApplication(world: World, from: string, host: string, port: number, account: string): Connection;
  /** Statements that create the account, and let it use the table. */
  grants(account: string, table: string): string[];
  /** Statements that let the server recycle the log of deleted rows. */
  readonly cleanup?: readonly string[];
  /** Statements that make a session commit as the server's applications do. */
  commitSettings?(world: World, machine: Machine, server: Server): string[];
  /** Whether the error says that the database or the table doesn't exist. */
  isMissing(error: DatabaseError): boolean;
}

type Answer = Reply & { connection: Connection };
type Login = (world: World) => Connection;

/** Null if no answer comes. An error is caught within the transaction, because the server may have crashed over it. */
function query(copy: WorldCopy, login: Login, sql: string): Answer | DatabaseError | null {
  try {
    return copy.transact((world) => {
      try {
        const connection = login(world);
        return { ...connection.query(world, sql), connection };
      } catch (error) {
        if (error instanceof DatabaseError) return error;
        throw error;
      }
    });
  } catch (error) {
    if (error instanceof StalledError) return null;
    throw error;
  }
}

/** Whether the client has the server's word for a commit. A lost connection never brings it. */
function hasArrived(world: World, { connection, awaited }: Answer): boolean {
  try {
    return awaited === undefined || connection.isConfirmed?.(world, awaited) === true;
  } catch (error) {
    if (error instanceof DatabaseError || error instanceof StalledError) return false;
    throw error;
  }
}

const isResult = (reply: ReturnType<typeof query>): reply is Answer => !!reply && !(reply instanceof DatabaseError);
const firstLine = ({ message }: DatabaseError) => message.split('\n', 1)[0] ?? '';

export function openSql(
  driver: SqlDriver,
  copy: WorldCopy,
  target: Target,
  table = TEST_TABLE,
): ClientSession | Untried {
  const select = `SELECT id FROM ${table.name}`;
  const { server, socket, address, clients } = target;
  const instanceOn = (machine: Machine) => serversOn(machine, driver.dialect).find(({ port }) => port === socket.port);
  const directory = instanceOn(server)?.datadir ?? '';
  const local =
    (name: string, database?: string): Login =>
    (world) => {
      const machine = entryOf(world.machines, name) as Machine;
      const instance = instanceOn(machine);
      if (!instance) throw new StalledError();
      return driver.asAdministrator(world, machine, instance, database);
    };
  // The table is there already if this trial follows another one.
  if (!isResult(query(copy, local(server.name, table.database), select))) {
    const created = query(copy, local(server.name), `CREATE DATABASE ${table.database}`);
    if (!isResult(created)) {
      const why = created ? ` (${firstLine(created)})` : '';
      const ko = `관리자 계정으로 시험용 데이터베이스를 만들 수 없어 ${directory}의 데이터베이스에는 쓰기를 시험하지 않았습니다${why}.`;
      const en = `Writes to the database in ${directory} were not tried: the test can't create a database as the administrator${why}.`;
      return { untried: { ko, en } };
    }
    const create = `CREATE TABLE ${table.name} (id ${table.keyType})`;
    for (const sql of [create, ...driver.grants(table.database, table.name)])
      query(copy, local(server.name, table.database), sql);
  }
  const remote = clients
    .flatMap((from): Login[] =>
      address ? [(world) => driver.asApplication(world, from, address, socket.port, table.database)] : [],
    )
    .find((login) => isResult(query(copy, login, select)));

  // A setting stored in the client's database would outlive the one that it imitates.
  const settings = copy.transact((world) => {
    const machine = entryOf(world.machines, server.name) as Machine;
    const instance = instanceOn(machine);
    return (instance && driver.commitSettings?.(world, machine, instance)) ?? [];
  });
  const writer =
    (name: string): Login =>
    (world) => {
      const connection = (remote ?? local(name, table.database))(world);
      for (const sql of settings) connection.query(world, sql);
      return connection;
    };

  const untried = {
    ko: `${directory}의 데이터베이스는 클러스터 밖에서 로그인할 수 없어 로컬 소켓으로만 사용했습니다.`,
    en: `The test can't log in to the database in ${directory} from outside the cluster, and used only its local socket.`,
  };
  return {
    directory,
    ...(!remote && { untried }),
    write(key, name) {
      const reply = query(copy, writer(name), `INSERT INTO ${table.name} VALUES ('${key}')`);
      if (reply instanceof DatabaseError) return { outcome: 'refused', error: firstLine(reply) };
      if (!reply) return { outcome: 'unknown' };
      const isConfirmed = () => hasArrived(copy.world, reply);
      return isConfirmed() ? { outcome: 'confirmed' } : { outcome: 'unknown', isConfirmed };
    },
    remove(keys, name) {
      const deletion = `DELETE FROM ${table.name} WHERE id IN (${keys.map((key) => `'${key}'`)})`;
      for (const sql of [deletion, ...(driver.cleanup ?? [])]) query(copy, local(name, table.database), sql);
    },
    read(name) {
      const answer = remote ? query(copy, remote, select) : null;
      // A server that has lost the rows has lost the account too, so the administrator has to look.
      const reply = isResult(answer) ? answer : query(copy, local(name, table.database), select);
      if (isResult(reply)) return reply.rows.map(([id]) => id ?? '');
      return reply && driver.isMissing(reply) ? [] : null;
    },
  };
}
