import { accessTo, type Database, databasesIn, type Role, rolesIn } from '../../../servers/postgresql/catalogue';
import { ATTRIBUTES } from '../../../servers/postgresql/roles';
import { sequenceOf } from '../../../servers/postgresql/session';
import type { Table } from '../../../servers/sql/table';
import { quoted } from '../../../servers/sql/tokens';
import type { Process } from '../../../shell/process';
import { deliver } from '../../kit/database';
import { type Given, optionList } from '../../kit/options';
import { programName } from '../../kit/program';
import { refuse } from '../../kit/refusal';
import { Client, CONNECTING, identifier, loginOf, postgresTool } from './client';
import { columnList, constraintText } from './describe';
import { copied } from './results';

const COMMON = [
  ...optionList(
    '-f, --file=FILENAME  write to this file',
    '-a, --data-only  only the rows',
    '-s, --schema-only  no rows',
    '-O, --no-owner  the tables belong to who restores them',
    '--inserts  INSERT in place of COPY',
  ),
  ...CONNECTING,
];
const SERIALS: Readonly<Record<string, string>> = { smallint: 'smallserial', integer: 'serial', bigint: 'bigserial' };

const nameOf = ({ name }: Table) => `public.${identifier(name)}`;
const grantee = (role: string) => (role ? identifier(role) : 'PUBLIC');
const comment = (text: string) => `--\n-- ${text}\n--\n\n`;
const heading = ({ name, owner }: Table, type: string) =>
  `Name: ${name}; Type: ${type}; Schema: public; Owner: ${owner}`;

function definition(table: Table, given: Given): string {
  const columns = table.columns.map(
    ({ name, type, isCounted, isRequired, default: usual }) =>
      `    ${identifier(name)} ${(isCounted && SERIALS[type.name]) || type.name}${usual ? ` DEFAULT ${usual}` : ''}${isRequired ? ' NOT NULL' : ''}`,
  );
  const owner = given.has('no-owner')
    ? ''
    : `ALTER TABLE ${nameOf(table)} OWNER TO ${identifier(table.owner ?? '')};\n`;
  const grants = (table.grants ?? []).map(
    ([role, privilege]) => `GRANT ${privilege} ON TABLE ${nameOf(table)} TO ${grantee(role)};\n`,
  );
  const drop = given.has('clean') ? `DROP TABLE IF EXISTS ${nameOf(table)} CASCADE;\n` : '';
  return `${comment(heading(table, 'TABLE'))}${drop}CREATE TABLE ${nameOf(table)} (\n${columns.join(',\n')}\n);\n\n${owner}${grants.join('')}\n`;
}

async function data(client: Client, table: Table, given: Given): Promise<string> {
  const result = await client.query(`SELECT * FROM ${nameOf(table)}`);
  const value = (cell: string | null, at: number) =>
    cell === null ? 'NULL' : result.columns[at]?.isNumeric ? cell : quoted(cell);
  const rows = given.has('inserts')
    ? result.rows.map((row) => `INSERT INTO ${nameOf(table)} VALUES (${row.map(value).join(', ')});\n`).join('')
    : `COPY ${nameOf(table)} ${columnList(table.columns.map(({ name }) => name))} FROM stdin;\n${copied(result)}\\.\n`;
  const counter =
    table.next > 1
      ? `SELECT pg_catalog.setval(${quoted(`public.${sequenceOf(table)}`)}, ${table.next - 1}, true);\n\n`
      : '';
  return `${comment(`Data for ${heading(table, 'TABLE DATA')}`)}${rows}\n${counter}`;
}

/** Keys come behind the rows, foreign keys last: so the order of the tables doesn't matter. */
function constraints(tables: readonly Table[]): string {
  return tables
    .flatMap((table) => table.keys.map((key) => ({ table, key })))
    .sort((one, other) => Number(!!one.key.parent) - Number(!!other.key.parent))
    .map(({ table, key }) =>
      key.kind === 'index'
        ? `CREATE INDEX ${identifier(key.name)} ON ${nameOf(table)} USING btree ${columnList(key.columns)};\n\n`
        : `ALTER TABLE ONLY ${nameOf(table)}\n    ADD CONSTRAINT ${identifier(key.name)} ${constraintText(key)};\n\n`,
    )
    .join('');
}

function creation(database: Database): string {
  const name = identifier(database.datname);
  if (/^(postgres|template1)$/.test(name)) return `\\connect ${name}\n\n`;
  const grants = [...accessTo(database)].flatMap(([role, letters]) =>
    [...letters].map(
      (letter) =>
        `GRANT ${{ C: 'CREATE', T: 'TEMPORARY' }[letter] ?? 'CONNECT'} ON DATABASE ${name} TO ${grantee(role)};\n`,
    ),
  );
  const access = database.datacl && `REVOKE ALL ON DATABASE ${name} FROM PUBLIC;\n${grants.join('')}`;
  return `CREATE DATABASE ${name} WITH TEMPLATE = template0 OWNER = ${identifier(database.datdba)};\n${access}\n\\connect ${name}\n\n`;
}

async function dumpDatabase(client: Client, given: Given, creates: boolean): Promise<string> {
  const wanted = given.values('table').map((name) => name.replace(/^public\./, ''));
  const [database, all] = await client.inspect((session) => [session.database, session.tables] as const);
  const tables = all.filter(({ name }) => wanted.length === 0 || wanted.includes(name));
  if (wanted.length > 0 && tables.length === 0) refuse('pg_dump: error: no matching tables were found');
  const defined = given.has('data-only') ? [] : tables;
  let text = `${comment('PostgreSQL database dump')}${creates ? creation(database) : ''}SET client_encoding = 'UTF8';\n\n`;
  for (const table of defined) text += definition(table, given);
  for (const table of given.has('schema-only') ? [] : tables) text += await data(client, table, given);
  return text + constraints(defined) + comment('PostgreSQL database dump complete');
}

function write(process: Process, given: Given, text: string): Promise<void> {
  const path = given.value('file');
  return deliver(
    process,
    text,
    path,
    (reason) => `${programName(process)}: error: could not open output file "${path}": ${reason}`,
  );
}

export const pgDump = postgresTool(
  '[DBNAME]',
  [
    ...optionList(
      '-d, --dbname=DBNAME  the database',
      '-t, --table=NAME  only this table',
      '-c, --clean  drop each table first',
      '-C, --create  make the database too',
      '-F, --format=p  plain SQL, the only one here',
    ),
    ...COMMON,
  ],
  async (process, given) => {
    const format = given.value('format') ?? 'p';
    if (!/^p(lain)?$/.test(format)) refuse(`pg_dump: error: invalid output format "${format}" specified`);
    const client = await Client.open(
      process,
      given,
      loginOf(process, given, given.value('dbname') ?? given.operands[0]),
    );
    await write(process, given, await dumpDatabase(client, given, given.has('create')));
  },
);

function roleText(role: Role): string {
  const attributes = Object.entries(ATTRIBUTES).map(([word, field]) => (role[field] ? word : `NO${word}`));
  const name = identifier(role.rolname);
  return `CREATE ROLE ${name};\nALTER ROLE ${name} WITH ${attributes.join(' ')}${role.rolpassword && ` PASSWORD '${role.rolpassword}'`};\n`;
}

export const pgDumpall = postgresTool(
  '',
  [...optionList('-g, --globals-only  only the roles'), ...COMMON],
  async (process, given) => {
    const client = await Client.open(process, given, loginOf(process, given, 'postgres'));
    const [roles, databases] = await client.inspect((session) => {
      session.demand(false, 'permission denied for table pg_authid');
      return [rolesIn(session.store), databasesIn(session.store)] as const;
    });
    let text = `${comment('PostgreSQL database cluster dump')}${roles.map(roleText).join('')}\n`;
    for (const { datname: database } of given.has('globals-only') ? [] : databases)
      if (database !== 'template0')
        text += await dumpDatabase(
          await Client.open(process, given, { ...client.connection.login, database }),
          given,
          true,
        );
    await write(process, given, text);
  },
);
