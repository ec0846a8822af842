import { piecesOf, quoted } from '../sql/tokens';
import { fail } from './error';

/** The statements of a text, which semicolons separate. */
export function statementsOf(sql: string): string[] {
  const statements: string[] = [];
  let current = '';
  for (const { kind, text } of piecesOf(sql, 'postgres')) {
    if (kind === 'symbol' && text === ';') {
      statements.push(current);
      current = '';
    } else if (kind !== 'blank' || current !== '') current += text;
  }

  return [...statements, current].filter((statement) => statement !== '');
}

/** One statement with its values in place of `$1`, `$2` and so on. Throws PostgresError. */
export function bindParameters(sql: string, values: readonly (string | null)[]): string {
  const [statement = '', another] = statementsOf(sql);
  if (another !== undefined) fail('cannot insert multiple commands into a prepared statement');

  const parts: string[] = [];
  let required = 0;
  for (const { kind, text } of piecesOf(statement, 'postgres')) {
    if (kind !== 'number' || parts.at(-1) !== '$') {
      parts.push(text);
      continue;
    }

    const value = values[Number(text) - 1] ?? null;
    parts[parts.length - 1] = value === null ? ' NULL ' : ` ${quoted(value)} `;
    required = Math.max(required, Number(text));
  }

  if (required !== values.length)
    fail(`bind message supplies ${values.length} parameters, but prepared statement "" requires ${required}`);
  return parts.join('');
}
