import { PostgresError } from '../../../servers/postgresql/error';
import { ATTRIBUTES } from '../../../servers/postgresql/roles';
import { quoted } from '../../../servers/sql/tokens';
import type { Process } from '../../../shell/process';
import { type Given, optionList } from '../../kit/options';
import { programName } from '../../kit/program';
import { refuse } from '../../kit/refusal';
import { Client, CONNECTING, identifier, loginOf, newPassword, postgresTool, reachServer } from './client';

// The programs that send one statement, or none.

const COMMON = [...optionList('-e, --echo  show the statement'), ...CONNECTING];
const DROPPING = [...optionList("--if-exists  no error where it isn't there"), ...COMMON];

async function send(process: Process, given: Given, sql: string, what: string): Promise<void> {
  const client = await Client.open(
    process,
    given,
    loginOf(process, given, given.operands[0] === 'postgres' ? 'template1' : 'postgres'),
  );
  if (given.has('echo')) await process.stdout.write(`${sql};\n`);
  try {
    await client.query(sql);
  } catch (error) {
    throw error instanceof PostgresError ? new PostgresError(`${what} failed: ${error.message}`) : error;
  }
}

export const createdb = postgresTool(
  '[DBNAME]',
  [
    ...optionList(
      '-O, --owner=OWNER  whose it is',
      '-T, --template=TEMPLATE  the database to copy',
      '-E, --encoding=ENCODING  UTF8',
    ),
    ...COMMON,
  ],
  (process, given) => {
    const options = (['owner', 'template', 'encoding'] as const).flatMap((name) =>
      given.values(name).map((value) => ` ${name.toUpperCase()} ${identifier(value)}`),
    );
    return send(
      process,
      given,
      `CREATE DATABASE ${identifier(given.operands[0] ?? loginOf(process, given).database)}${options.join('')}`,
      'database creation',
    );
  },
);

const ROLE_OPTIONS = optionList(
  '-s, --superuser  it may do anything',
  '-d, --createdb  it may make databases',
  '-r, --createrole  it may make roles',
  '-l, --login  it may connect (the default)',
  '--replication',
  '-S, --no-superuser',
  '-D, --no-createdb',
  '-R, --no-createrole',
  '-L, --no-login',
  '-P, --pwprompt  ask for its password',
);

export const createuser = postgresTool<string>('[ROLENAME]', [...ROLE_OPTIONS, ...COMMON], async (process, given) => {
  const password = given.has('pwprompt')
    ? ` PASSWORD ${quoted(await newPassword(process, 'Enter password for new role: '))}`
    : '';
  const attributes = Object.keys(ATTRIBUTES).map((word) => {
    const isUsual = word === 'LOGIN' || (word.startsWith('CREATE') && given.has('superuser'));
    return (isUsual || given.has(word.toLowerCase())) && !given.has(`no-${word.toLowerCase()}`) ? word : `NO${word}`;
  });
  await send(
    process,
    given,
    `CREATE ROLE ${identifier(given.operands[0] ?? process.credentials.user)}${password} ${attributes.join(' ')}`,
    'creation of new role',
  );
});

const dropping = (kind: string, operand: string, what: (name: string) => string) =>
  postgresTool(operand, DROPPING, (process, given) => {
    const name =
      given.operands[0] ??
      refuse(`${programName(process)}: error: missing required argument ${kind.toLowerCase()} name`);
    return send(
      process,
      given,
      `DROP ${kind} ${given.has('if-exists') ? 'IF EXISTS ' : ''}${identifier(name)}`,
      what(name),
    );
  });

export const dropdb = dropping('DATABASE', 'DBNAME', () => 'database removal');
export const dropuser = dropping('ROLE', '[ROLENAME]', (name) => `removal of role "${name}"`);

export const pgIsready = postgresTool(
  '',
  [
    ...optionList(
      '-d, --dbname=DBNAME  the database',
      '-q, --quiet  only the exit status',
      '-t, --timeout=SECS  how long to wait (3)',
    ),
    ...CONNECTING,
  ],
  async (process, given) => {
    const login = loginOf(process, given, given.value('dbname'));
    let isUp = true;
    try {
      await reachServer(process, login, given.value('timeout') ?? '3');
    } catch (error) {
      if (!(error instanceof PostgresError)) throw error;
      isUp = error.kind !== 'unreachable' && error.kind !== 'lost';
    }
    if (!given.has('quiet'))
      await process.stdout.write(`${login.host}:${login.port} - ${isUp ? 'accepting connections' : 'no response'}\n`);
    return isUp ? 0 : 2;
  },
);
