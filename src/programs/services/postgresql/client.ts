import { profileOf } from '../../../machine/distribution/profile';
import { Connection } from '../../../servers/postgresql/connection';
import { connectionString, keptPassword } from '../../../servers/postgresql/conninfo';
import { PostgresError } from '../../../servers/postgresql/error';
import type { Instance } from '../../../servers/postgresql/instance';
import type { Login } from '../../../servers/postgresql/login';
import { SOCKET_DIRECTORY } from '../../../servers/postgresql/paths';
import type { Session } from '../../../servers/postgresql/session';
import { cancelWait, WAIT_CANCELLED } from '../../../servers/postgresql/synchronous';
import { StalledError } from '../../../servers/sql/errors';
import type { Result } from '../../../servers/sql/table';
import { quoted } from '../../../servers/sql/tokens';
import type { Process, Program } from '../../../shell/process';
import { askPassword, cancellable, exchange, pause } from '../../kit/database';
import { attempt, refuse } from '../../kit/errors';
import { type Option, optionList, type ParsedArgs } from '../../kit/options';
import { program, programName } from '../../kit/program';
import { optionLines } from '../../kit/usage';
import { chooseServer } from './failover';

export const CONNECTING = optionList(
  "-h, --host=HOSTNAME  the server, or its socket's directory",
  '-p, --port=PORT  its port',
  '-U, --username=USERNAME  the role to connect as',
  '-w, --no-password  never ask for a password',
  '-W, --password  ask for one first',
);

const COMMIT_POLL_MS = 250;

const RESERVED =
  /^(user|order|group|table|select|from|where|default|check|column|to|end|all|limit|desc|public|unique|primary|references|constraint)$/;
export const identifier = (name: string) =>
  /^[a-z_][a-z\d_]*$/.test(name) && !RESERVED.test(name) ? name : quoted(name, '"');

/** One of PostgreSQL's programs. It takes as many operands as its synopsis has words. */
export function postgresTool<K extends string>(
  operands: string,
  own: readonly Option<K>[],
  run: (process: Process, given: ParsedArgs<K>) => Promise<number | void>,
): Program {
  const options: readonly Option[] = [
    ...own,
    ...optionList('-V, --version  show the version', '-?, --help  show this'),
  ];
  return (process) => {
    const name = programName(process);
    const hint = `Try "${name} --help" for more information.`;
    const answers = {
      version: `${name} (PostgreSQL) ${profileOf(process.machine).postgresql.version}\n`,
      help: `Usage:\n  ${name} [OPTION]... ${operands}\n\nOptions:\n${optionLines(options)}`,
    };
    return program({ options, answers, usage: `${hint}\n` }, async (_, given) => {
      const extra = given.operands[operands.match(/\S+/g)?.length ?? 0];
      if (extra !== undefined) refuse(`${name}: error: too many command-line arguments (first is "${extra}")\n${hint}`);
      try {
        return await run(process, given as ParsedArgs<K>);
      } catch (error) {
        if (!(error instanceof PostgresError)) throw error;
        return refuse(`${name}: error: ${error.message}`, name === 'psql' ? 2 : 1);
      }
    })(process);
  };
}

/** Ends a `postgresTool` with `NAME: error: TEXT`. */
export function abort(text: string): never {
  throw new PostgresError(text);
}

export function misuse(process: Process, text: string): never {
  const name = programName(process);
  const prefix = profileOf(process.machine).postgresql.major >= 15 ? `${name}: hint: ` : '';
  return abort(`${text}\n${prefix}Try "${name} --help" for more information.`);
}

export const passwordFile = ({ env, credentials }: Process) => env.PGPASSFILE ?? `${credentials.home}/.pgpass`;

export function loginOf({ env, credentials }: Process, given: ParsedArgs, database?: string, role?: string): Login {
  const named = connectionString(database);
  const user = named.user || given.value('username') || role || env.PGUSER || credentials.user;
  const ports = (named.port || given.value('port') || env.PGPORT || '').split(',').map((port) => port || '5432');
  const invalid = ports.find((port) => !/^\d+$/.test(port));
  if (invalid) throw new PostgresError(`invalid integer value "${invalid}" for connection option "port"`);
  return {
    host: named.host || given.value('host') || env.PGHOST || SOCKET_DIRECTORY,
    port: Number(ports[0]),
    ...(ports.length > 1 && { ports: ports.map(Number) }),
    target: named.target_session_attrs || env.PGTARGETSESSIONATTRS || undefined,
    connectTimeout: named.connect_timeout,
    user,
    password: named.password ?? env.PGPASSWORD,
    database: named.dbname || env.PGDATABASE || user,
    applicationName: named.application_name ?? env.PGAPPNAME,
    osUser: credentials.user,
  };
}

export async function reachServer(
  process: Process,
  login: Login,
  seconds = login.connectTimeout ?? process.env.PGCONNECT_TIMEOUT,
): Promise<Connection> {
  try {
    return await exchange(
      process,
      (world) => new Connection(world, process.machineName, login),
      Number(seconds) * 1000 || undefined,
    );
  } catch (error) {
    throw error instanceof StalledError ? new PostgresError('timeout expired', 'unreachable') : error;
  }
}

/** A program's connection. Throws PostgresError. */
export class Client {
  private constructor(
    readonly process: Process,
    readonly connection: Connection,
    /** Without a password from the password file. */
    readonly login: Login,
  ) {}

  /** Never prompts for a password. */
  static async connect(process: Process, login: Login): Promise<Client> {
    const connection = await chooseServer(process, login, (candidate) => {
      const password = login.password ?? keptPassword(process.machine, passwordFile(process), candidate);
      return reachServer(process, { ...candidate, password });
    });
    return new Client(process, connection, login);
  }

  static async open(process: Process, given: ParsedArgs, login: Login): Promise<Client> {
    const connect = (password?: string | null) =>
      Client.connect(process, { ...login, password: password ?? undefined });
    if (given.has('password')) return connect(await askPassword(process, 'Password: '));
    try {
      return await connect(login.password);
    } catch (error) {
      if (!(error instanceof PostgresError) || error.kind !== 'no-password' || given.has('no-password')) throw error;
      return connect(await askPassword(process, `Password for user ${login.user}: `));
    }
  }

  async query(sql: string): Promise<Result> {
    const { notices, slept, awaited, ...result } = await exchange(this.process, (world) =>
      this.connection.query(world, sql),
    );
    await pause(this.process, slept + 1);
    if (notices) await this.process.stderr.write(notices);
    if (awaited !== undefined) await this.#awaitStandby(awaited);
    return result;
  }

  /** Ctrl-C ends the wait, but can't undo the commit. */
  async #awaitStandby(position: number): Promise<void> {
    const { process, connection } = this;
    const wasInterrupted = await attempt(process, () =>
      cancellable(process, 'Cancel request sent', async () => {
        for (let ms = 1; !(await exchange(process, (world) => connection.isConfirmed(world, position))); ms *= 2)
          await pause(process, Math.min(ms, COMMIT_POLL_MS));
      }),
    );
    const isCancelled = await this.onServer((instance) => {
      if (wasInterrupted) cancelWait(instance, position);
      return instance.server.cancelled?.includes(position);
    });
    if (isCancelled) await process.stderr.write(`${WAIT_CANCELLED}\n`);
  }

  onServer<T>(work: (instance: Instance) => T): Promise<T> {
    return exchange(this.process, (world) => this.connection.onServer(world, work));
  }

  inspect<T>(look: (session: Session) => T): Promise<T> {
    return exchange(this.process, (world) => this.connection.inspect(world, look));
  }
}

export async function newPassword(process: Process, prompt: string): Promise<string> {
  const password = (await askPassword(process, prompt)) ?? '';
  return password === (await askPassword(process, 'Enter it again: ')) ? password : refuse("Passwords didn't match.");
}
