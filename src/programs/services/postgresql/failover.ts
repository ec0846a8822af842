/** libpq's choice among several hosts: the first that answers and is the kind of server that `target_session_attrs` asks for. */
import { profileOf } from '../../../machine/distribution/profile';
import type { Connection } from '../../../servers/postgresql/connection';
import { PostgresError } from '../../../servers/postgresql/error';
import { type Login, preamble } from '../../../servers/postgresql/login';
import { SOCKET_DIRECTORY } from '../../../servers/postgresql/paths';
import type { Process } from '../../../shell/process';
import { exchange } from '../../kit/database';

const TARGETS = ['any', 'read-write'];
const TARGETS_SINCE_14 = [...TARGETS, 'read-only', 'primary', 'standby', 'prefer-standby'];

function candidatesOf(login: Login): Login[] {
  const hosts = login.host.split(',');
  const { ports, ...rest } = login;
  if (ports && ports.length !== hosts.length)
    throw new PostgresError(`could not match ${ports.length} port numbers to ${hosts.length} hosts`);
  return hosts.map((host, at) => ({ ...rest, host: host || SOCKET_DIRECTORY, port: ports?.[at] ?? login.port }));
}

/** Why the server isn't the wanted kind. */
async function mismatch(process: Process, connection: Connection, target: string): Promise<string | undefined> {
  if (target === 'any') return undefined;
  const reason = await exchange(process, (world) => {
    const isReadOnly = connection.inspect(world, (session) => session.setting('transaction_read_only') === 'on');
    const isStandby = connection.onServer(world, ({ server }) => server.isStandby);
    if (target === 'read-write') return isReadOnly && 'session is read-only';
    if (target === 'read-only') return !isReadOnly && 'session is not read-only';
    if (target === 'primary') return isStandby && 'server is in hot standby mode';
    return !isStandby && 'server is not in hot standby mode';
  });
  if (!reason) return undefined;

  const { login, state } = connection;
  const start = preamble(process.machine, login, state.link.address);
  return start ? start + reason : `could not make a writable connection to server "${login.host}:${login.port}"`;
}

/** Throws PostgresError. A server that refuses the login ends the search. */
export async function chooseServer(
  process: Process,
  login: Login,
  reach: (candidate: Login) => Promise<Connection>,
): Promise<Connection> {
  const { target = 'any' } = login;
  if (!(profileOf(process.machine).postgresql.major < 14 ? TARGETS : TARGETS_SINCE_14).includes(target))
    throw new PostgresError(`invalid target_session_attrs value: "${target}"`);

  const passes = target === 'prefer-standby' ? ['standby', 'any'] : [target];
  const attempts = passes.flatMap((wanted) => candidatesOf(login).map((candidate) => ({ wanted, candidate })));
  const errors: PostgresError[] = [];
  for (const { wanted, candidate } of attempts) {
    try {
      const connection = await reach(candidate);
      const reason = await mismatch(process, connection, wanted);
      if (reason === undefined) return connection;
      errors.push(new PostgresError(reason, 'rejected'));
    } catch (error) {
      if (!(error instanceof PostgresError)) throw error;
      errors.push(error);
      if (error.kind !== 'unreachable' && error.kind !== 'not-ready') break;
    }
  }
  throw new PostgresError(errors.map(({ message }) => message).join('\n'), errors.at(-1)?.kind);
}
