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

/** A part of a translation. `role` is an operator, `value`, or '' for any other word. */
export interface Term {
  readonly role: string;
  readonly text: string;
}

/** What the term from `from` up to `to` is in a calculation. PostgreSQL's `/` takes its divisor along. */
export function roleOf(tokens: readonly Token[], from: number, to: number): string {
  const { kind, key } = tokens[from] as Token;
  if (OPERATOR.test(key)) return /^(\/|DIV)$/.test(key) ? (to > from + 1 ? 'divisor' : '/') : key;

  const isJoined = [key, tokens[from - 1]?.key, tokens[to]?.key].some((each = '') => JOINT.test(each));
  return (kind === 'symbol' && !key.startsWith('@')) || KEYWORD.test(key) || isJoined ? '' : 'value';
}

function withSigns(terms: readonly Term[]): Term[] {
  const reversed: Term[] = [];
  for (let at = terms.length - 1; at >= 0; at--) {
    const [term, next] = [terms[at] as Term, reversed.at(-1)];
    const isSign =
      /^[-+]$/.test(term.role) && next?.role === 'value' && !/^(value|divisor)$/.test(terms[at - 1]?.role ?? '');

    if (isSign) reversed.splice(-1, 1, { role: 'value', text: `${term.text} ${next.text}` });
    else reversed.push(term);
  }
  return reversed.reverse();
}

function folded(terms: readonly Term[], operators: readonly string[]): Term[] {
  const done: Term[] = [];
  for (const term of terms) {
    const [left, last] = [done.at(-2), done.at(-1)];
    const replace = (count: number, text: string) => done.splice(-count, count, { role: 'value', text });

    if (term.role === 'divisor' && last?.role === 'value') replace(1, `\`as tidied\`(${last.text} ${term.text})`);
    else if (term.role !== 'value' || left?.role !== 'value' || !last || !operators.includes(last.role))
      done.push(term);
    else if (last.role === '/') replace(2, `\`as tidied\`(${left.text} ${last.text} ${term.text})`);
    else replace(2, `\`as calculated\`(${left.text}, '${last.role}', ${term.text})`);
  }
  return done;
}

/** Joins the terms, and takes the calculations among them from SQLite. */
export const withCalculations = (terms: readonly Term[]): string =>
  folded(folded(withSigns(terms), ['*', '/', '%']), ['+', '-'])
    .map(({ text }) => text)
    .join(' ');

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
