// SQLite computes with the digits at the start of a text, so that to it a date is its year. Operands are checked first.

import { fault } from './errors';
import type { Value } from './sqlite';
import type { Dialect, Token } from './tokens';

const OPERATOR = /^([-+*/%]|DIV)$/;
/** Words that may stand beside a sign or a `*` without being a value. */
const KEYWORD =
  /^(SELECT|SQL_NO_CACHE|PG_CATALOG|DISTINCT|ALL|RETURNING|FROM|WHERE|HAVING|ON|BY|LIMIT|OFFSET|VALUES|AND|OR|NOT|IN|IS|I?LIKE|BETWEEN|DIV|WHEN|THEN|ELSE|END)$/;
/** What joins several terms into one value, of which no part can be checked alone. */
const JOINT = /^(COLLATE|IN|->>?)$/;
const DATE_OR_TIME = /^(\d{4}-\d\d-\d\d|-?\d+:\d\d)/;

/** Whether the term from `from` up to `to` is an operand that may turn out to be no number. */
export function needsCheck(tokens: readonly Token[], from: number, to: number): boolean {
  const { kind, key } = tokens[from] as Token;
  if (kind === 'number' || (kind === 'symbol' && !key.startsWith('@')) || KEYWORD.test(key)) return false;

  const neighbours = [tokens[from - 1]?.key ?? '', tokens[to]?.key ?? ''];
  return neighbours.some((each) => OPERATOR.test(each)) && ![key, ...neighbours].some((each) => JOINT.test(each));
}

/** Whether a function's arguments are a single expression. */
export const isOneValue = (tokens: readonly Token[]): boolean =>
  (tokens[0]?.key ?? '*') !== '*' && !tokens.some(({ key }) => /^(DISTINCT|ALL|ORDER|,)$/.test(key));

export const refuseArithmetic = (text: string): never => fault('unsupported', `arithmetic on "${text}"`);

/** MySQL reads other texts as SQLite does. */
export function checkedOperand(value: Value, dialect: Dialect): Value {
  if (typeof value !== 'string') return value;
  const isComputable = dialect === 'mysql' ? !DATE_OR_TIME.test(value) : !Number.isNaN(Number(value));
  return isComputable ? value : refuseArithmetic(value);
}
