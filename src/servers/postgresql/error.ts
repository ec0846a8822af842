import { notSimulated } from '../../kernel/support';
import type { FaultKind, SqlError } from '../sql/errors';
import { DatabaseError } from '../sql/link';

/** Its message is all that libpq would print. */
export class PostgresError extends DatabaseError {
  constructor(
    message: string,
    readonly kind: 'statement' | 'unreachable' | 'rejected' | 'not-ready' | 'no-password' | 'lost' = 'statement',
  ) {
    super(message);
  }
}

export function fail(text: string): never {
  throw new PostgresError(`ERROR:  ${text}`);
}

/** The line of a statement with a mark under one place. */
function pointer(sql: string, at: number): string {
  const before = sql.slice(0, at).split('\n');
  const head = `LINE ${before.length}: `;
  return `\n${head}${sql.split('\n')[before.length - 1]}\n${' '.repeat(head.length + (before.at(-1)?.length ?? 0))}^`;
}

export function errorOf({ kind, subject, details }: SqlError, sql: string): PostgresError {
  const { at, table, type = '', columns = [], values = [] } = details;
  const key = `\nDETAIL:  Key (${columns.join(', ')})=(${values.join(', ')})`;
  const row = `\nDETAIL:  Failing row contains (${values.join(', ')}).`;
  const isNull = `null value in column "${subject}" of relation "${table}" violates not-null constraint${row}`;
  const texts: Record<FaultKind, string> = {
    syntax: `syntax error at ${subject ? `or near "${subject}"` : 'end of input'}`,
    unsupported: notSimulated(subject),
    'no-table': `relation "${subject}" does not exist`,
    'nothing-to-drop': `table "${subject}" does not exist`,
    'table-exists': `relation "${subject}" already exists`,
    'no-column': `column "${subject}" does not exist`,
    'column-exists': `column "${subject}" specified more than once`,
    ambiguous: `column reference "${subject}" is ambiguous`,
    'no-key': `index "${subject}" does not exist`,
    'key-exists': `relation "${subject}" already exists`,
    'two-primary-keys': `multiple primary keys for table "${subject}" are not allowed`,
    'no-function': `function ${subject}() does not exist`,
    'no-type': `type "${subject}" does not exist`,
    'value-count': `INSERT has more ${subject === 'columns' ? 'target columns than expressions' : 'expressions than target columns'}`,
    duplicate: `duplicate key value violates unique constraint "${subject}"${key} already exists.`,
    null: isNull,
    'no-default': isNull,
    'too-long': `value too long for type ${type}`,
    'out-of-range': type.startsWith('numeric') ? 'numeric field overflow' : `${type} out of range`,
    'bad-value': `invalid input syntax for type ${type.replace(/\(.*| without.*/, '')}: "${values}"`,
    division: 'division by zero',
    check: `new row for relation "${table}" violates check constraint "${subject}"${row}`,
    'no-parent': `insert or update on table "${table}" violates foreign key constraint "${subject}"`,
    'has-children': /^drop/i.test(sql)
      ? `cannot drop table ${table} because other objects depend on it`
      : `update or delete on table "${table}" violates foreign key constraint "${subject}"`,
    'bad-reference': `there is no unique constraint matching given keys for referenced table "${subject}"`,
    conflict: 'could not serialize access due to concurrent update',
    interrupted: 'canceling statement due to statement timeout',
    'no-space': `could not extend file "${subject}": No space left on device`,
    full: subject ? `could not extend file "${subject}": No space left on device` : 'requested length too large',
    unreadable: `invalid page in block 0 of relation ${subject}`,
    unwritable: `could not open file "${subject}": Permission denied`,
    other: subject,
  };
  return new PostgresError(`ERROR:  ${texts[kind]}${at === undefined ? '' : pointer(sql, at)}`);
}
