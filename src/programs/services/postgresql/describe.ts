import { profileOf } from '../../../machine/distribution/profile';
import { databasesIn, rolesIn } from '../../../servers/postgresql/catalogue';
import { type Session, sequenceOf } from '../../../servers/postgresql/session';
import { isLike } from '../../../servers/sql/functions';
import { type Key, listing, type Table } from '../../../servers/sql/table';
import { refuse } from '../../kit/errors';
import { identifier } from './client';
import type { Report } from './results';

export const columnList = (names: readonly string[]) => `(${names.map(identifier).join(', ')})`;

export function constraintText({ kind, columns, parent, clause }: Key): string {
  if (parent)
    return `FOREIGN KEY ${columnList(columns)} REFERENCES ${identifier(parent.name)}${columnList(parent.columns)}${clause}`;
  return kind === 'check'
    ? `CHECK ${clause}`
    : `${kind === 'primary' ? 'PRIMARY KEY' : 'UNIQUE'} ${columnList(columns)}`;
}

function fits(name: string, pattern = '*'): boolean {
  const own = pattern.replace(/^public\./, '');
  return own.startsWith('"')
    ? name === own.slice(1, -1)
    : isLike(name, own.toLowerCase().replaceAll('_', '\\_').replaceAll('*', '%'));
}

function databases({ store }: Session, pattern?: string): Report {
  const { locale, major } = profileOf(store.machine).postgresql;
  const icu = major >= 15 ? { 'ICU Locale': '', 'Locale Provider': 'libc' } : {};
  const rows = databasesIn(store)
    .filter(({ datname }) => fits(datname, pattern))
    .map(({ datname, datdba, datacl }) => [datname, datdba, 'UTF8', locale, locale, ...Object.values(icu), datacl]);
  return {
    title: 'List of databases',
    ...listing(
      ['Name', 'Owner', 'Encoding', 'Collate', 'Ctype', ...Object.keys(icu), 'Access privileges'],
      rows.sort(),
    ),
  };
}

function roles({ store }: Session, pattern?: string): Report {
  const rows = rolesIn(store).flatMap((role, at) => {
    const attributes = {
      Superuser: role.rolsuper,
      'Create role': role.rolcreaterole,
      'Create DB': role.rolcreatedb,
      'Cannot login': !role.rolcanlogin,
      Replication: role.rolreplication,
      'Bypass RLS': at === 0,
    };
    return fits(role.rolname, pattern)
      ? [
          [
            role.rolname,
            Object.entries(attributes)
              .flatMap(([name, has]) => (has ? name : []))
              .join(', '),
            '{}',
          ],
        ]
      : [];
  });
  return { title: 'List of roles', ...listing(['Role name', 'Attributes', 'Member of'], rows.sort()), footer: [] };
}

function tablesLike(session: Session, pattern?: string): Table[] {
  const tables = session.tables.filter(({ name }) => fits(name, pattern));
  return tables.length > 0
    ? tables
    : refuse(`Did not find any ${pattern ? `relation named "${pattern}"` : 'relations'}.`, pattern ? 1 : 0);
}

function relations(tables: readonly Table[], withSequences: boolean): Report {
  const rows = tables.flatMap((table) =>
    Object.entries({ table: table.name, sequence: withSequences && sequenceOf(table) }).flatMap(([kind, name]) =>
      name ? [['public', name, kind, table.owner ?? '']] : [],
    ),
  );
  return { title: 'List of relations', ...listing(['Schema', 'Name', 'Type', 'Owner'], rows) };
}

function structure(table: Table): Report {
  const rows = table.columns.map(({ name, type, isRequired, isCounted, default: usual = '' }) => [
    name,
    type.name,
    '',
    isRequired ? 'not null' : '',
    isCounted ? `nextval('${sequenceOf(table)}'::regclass)` : usual,
  ]);
  const section = (heading: string, kinds: string, text = constraintText) => {
    const lines = table.keys.filter(({ kind }) => kinds.includes(kind)).map((key) => `    "${key.name}" ${text(key)}`);
    return lines.length > 0 ? [heading, ...lines] : [];
  };
  const index = ({ kind, columns }: Key) =>
    `${kind === 'primary' ? 'PRIMARY KEY, ' : kind === 'unique' ? 'UNIQUE CONSTRAINT, ' : ''}btree ${columnList(columns)}`;
  return {
    title: `Table "public.${table.name}"`,
    ...listing(['Column', 'Type', 'Collation', 'Nullable', 'Default'], rows),
    footer: [
      ...section('Indexes:', 'primary unique index', index),
      ...section('Check constraints:', 'check'),
      ...section('Foreign-key constraints:', 'foreign'),
    ],
  };
}

/** psql's commands that show the catalogue. */
export const DESCRIPTIONS = new Map<string, (session: Session, pattern?: string) => Report | Report[]>([
  ['l', databases],
  ['list', databases],
  ['du', roles],
  ['dt', (session, pattern) => relations(tablesLike(session, pattern), false)],
  [
    'd',
    (session, pattern) =>
      pattern ? tablesLike(session, pattern).map(structure) : relations(tablesLike(session), true),
  ],
]);
