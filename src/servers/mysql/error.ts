import { entryOf } from '../../kernel/records';
import { notSimulated } from '../../kernel/support';
import type { FaultKind, SqlError } from '../sql/errors';
import { DatabaseError } from '../sql/link';

const STATES: Readonly<Record<string, readonly number[]>> = {
  '01000': [1265],
  '21S01': [1136],
  '22001': [1406],
  '22003': [1264],
  '22007': [1292, 1366],
  '23000': [1048, 1052, 1062, 1451, 1452, 4025],
  '28000': [1045, 1133, 1698],
  '3D000': [1046],
  '40001': [1213],
  '42000': [1044, 1049, 1061, 1064, 1068, 1091, 1102, 1141, 1142, 1227, 1235, 1305, 1410],
  '42S01': [1050],
  '42S02': [1051, 1146, 1932],
  '42S21': [1060],
  '42S22': [1054],
  '70100': [1969],
};

/** From 2000 to 2999 the client's own, else the server's. */
export class MysqlError extends DatabaseError {
  constructor(
    readonly code: number,
    message: string,
  ) {
    super(message);
  }

  get state(): string {
    return Object.keys(STATES).find((state) => entryOf(STATES, state)?.includes(this.code)) ?? 'HY000';
  }
}

export function fail(code: number, message: string): never {
  throw new MysqlError(code, message);
}

export function errorOf(
  { kind, subject, details }: SqlError,
  sql: string,
  product: string,
  database: string | null,
): MysqlError {
  const { at = 0, table, values = [], type = '', row = 1 } = details;
  const before = sql.slice(0, at);
  const full = subject.includes('.') || !database ? subject : `${database}.${subject}`;
  const place = `${database ? `\`${database}\`.` : ''}\`${table}\``;
  const clause =
    before
      .toLowerCase()
      .match(/\b(select|where|order|on|having)\b/g)
      ?.at(-1) ?? 'select';
  const sort = type
    .replace(/\(.*/, '')
    .replace(/.*int$/, 'integer')
    .replace('timestamp', 'datetime');
  const errors: Record<FaultKind, [number, string]> = {
    syntax: [
      1064,
      `You have an error in your SQL syntax; check the manual that corresponds to your ${product} server version for the right syntax to use near '${sql.slice(at, at + 80)}' at line ${before.split('\n').length}`,
    ],
    unsupported: [1235, notSimulated(`'${subject}'`)],
    'no-table': [1146, `Table '${full}' doesn't exist`],
    'nothing-to-drop': [1051, `Unknown table '${full}'`],
    'table-exists': [1050, `Table '${subject}' already exists`],
    'no-column': [1054, `Unknown column '${subject}' in '${clause === 'select' ? 'field list' : `${clause} clause`}'`],
    'column-exists': [1060, `Duplicate column name '${subject}'`],
    ambiguous: [1052, `Column '${subject}' in field list is ambiguous`],
    'no-key': [1091, `Can't DROP INDEX \`${subject}\`; check that it exists`],
    'key-exists': [1061, `Duplicate key name '${subject}'`],
    'two-primary-keys': [1068, 'Multiple primary key defined'],
    'no-function': [1305, `FUNCTION ${full} does not exist`],
    'no-type': [4161, `Unknown data type: '${subject}'`],
    'value-count': [1136, `Column count doesn't match value count at row ${row}`],
    duplicate: [
      1062,
      `Duplicate entry '${values.join('-')}' for key '${product === 'MySQL' ? `${table}.` : ''}${subject}'`,
    ],
    null: [1048, `Column '${subject}' cannot be null`],
    'no-default': [1364, `Field '${subject}' doesn't have a default value`],
    'too-long': [1406, `Data too long for column '${subject}' at row ${row}`],
    'out-of-range': [1264, `Out of range value for column '${subject}' at row ${row}`],
    'bad-value':
      sort === 'enum'
        ? [1265, `Data truncated for column '${subject}' at row ${row}`]
        : [
            sort.startsWith('date') ? 1292 : 1366,
            `Incorrect ${sort} value: '${values}'${table ? ` for column ${place}.\`${subject}\` at row ${row}` : ''}`,
          ],
    division: [1365, 'Division by 0'],
    check: [4025, `CONSTRAINT \`${subject}\` failed for ${place}`],
    'no-parent': [
      1452,
      `Cannot add or update a child row: a foreign key constraint fails (${place}, CONSTRAINT \`${subject}\`)`,
    ],
    'has-children': [1451, 'Cannot delete or update a parent row: a foreign key constraint fails'],
    'bad-reference': [1005, `Can't create table (errno: 150 "Foreign key constraint is incorrectly formed")`],
    conflict: [1213, 'Deadlock found when trying to get lock; try restarting transaction'],
    interrupted: [1969, 'Query execution was interrupted (max_statement_time exceeded)'],
    full: subject ? [1114, `The table '${subject}' is full`] : [1301, 'Result was larger than max_allowed_packet'],
    'no-space': [3, `Error writing file './${full.replace('.', '/')}.frm' (Errcode: 28 "No space left on device")`],
    unreadable: [1932, `Table '${full}' doesn't exist in engine`],
    unwritable: [1036, `Table '${subject}' is read only`],
    other: [1105, subject],
  };
  return new MysqlError(...errors[kind]);
}
