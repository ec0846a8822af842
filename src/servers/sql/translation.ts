import { isOneValue, needsCheck, roleOf, type Term, withCalculations } from './arithmetic';
import { checkedLiteral } from './decimals';
import { fault } from './errors';
import type { Scope } from './scope';
import type { Value } from './sqlite';
import { Cursor, commaParts, isName, quoted, syntaxFault, type Token } from './tokens';
import { readType } from './types';

const pairs = (text: string) => new Map(text.split(', ').map((pair) => pair.split(': ') as [string, string]));

const BOTH =
  'FOR UPDATE: , CURRENT_TIMESTAMP (: now(), CURRENT_TIMESTAMP: now(), CURRENT_DATE (: curdate(), CURRENT_DATE: curdate(), CURRENT_TIME: curtime(), CURRENT_USER (: current_user(), CURRENT_USER: current_user()';
/** Phrases that SQLite says otherwise. */
const PHRASES = {
  mysql: pairs(
    `${BOTH}, FROM DUAL: , SQL_NO_CACHE: , LOCK IN SHARE MODE: , SEPARATOR: ,, &&: AND, <=>: IS, /: * 1.0 /, DIV: /, ON DUPLICATE KEY UPDATE: ON CONFLICT DO UPDATE SET`,
  ),
  postgres: pairs(
    `${BOTH}, SESSION_USER: current_user(), USER: current_user(), ILIKE: LIKE, LIKE: REGEXP, PG_CATALOG .: `,
  ),
};
const STARTS = { mysql: [...PHRASES.mysql.keys()].join('|'), postgres: [...PHRASES.postgres.keys()].join('|') };
const FUNCTIONS = pairs(
  'GREATEST: max, LEAST: min, LEFT: `left`, RIGHT: `right`, SYSDATE: now, CLOCK_TIMESTAMP: now, UCASE: upper, LCASE: lower',
);
/** Words before a parenthesis that call nothing. */
const KEYWORDS = /^(SELECT|FROM|JOIN|WHERE|AND|OR|NOT|IN|ON|AS|BY|WHEN|THEN|ELSE|VALUES|LIKE|ILIKE|HAVING|BETWEEN)$/;

/** Log positions are text here, so their subtraction is recognized by the column's or function's name. */
const LSN = /^(\w+\.)?(sent|write|written|flush|flushed|replay|restart|latest_end|redo)_lsn$|^pg_\w+_lsn\(/;

const checked = (term: string) => `\`as operand\`(${term})`;

export const identifier = (name: string) => quoted(name, '`');

export function literal(value: Value): string {
  if (typeof value !== 'string') return String(value);
  return value.includes('\0') ? `(${quoted(value).replaceAll('\0', "'||char(0)||'")})` : quoted(value);
}

/** Each term of a translation is marked with its place in the client's text, so that SQLite's complaints can be traced back. */
export const unmarked = (sql: string) => sql.replace(/\/\*\d+\*\//g, '').trim();

export function originOf(translation: string, offset: number): number | undefined {
  const mark = [...translation.slice(0, Math.max(0, offset)).matchAll(/\/\*(\d+)\*\//g)].at(-1);
  return mark && Number(mark[1]);
}

/** Says in SQLite's dialect what a client has said in its server's. The grammar is left to SQLite. */
export class Translator {
  #isUpsert = false;

  constructor(
    readonly scope: Scope,
    readonly sql: string,
  ) {}

  static text(scope: Scope, sql: string): string {
    return new Translator(scope, sql).all(Cursor.of(sql, scope.dialect).tokens);
  }

  all(tokens: readonly Token[]): string {
    const cursor = new Cursor(this.sql, tokens);
    const terms: Term[] = [];
    while (cursor.token) {
      const [from, { at }] = [cursor.index, cursor.token];
      const term = this.#term(cursor);
      const text = `/*${at}*/${needsCheck(tokens, from, cursor.index) ? checked(term) : term}`;
      // A phrase that SQLite doesn't need has no text.
      terms.push({ role: term === '' ? '' : roleOf(tokens, from, cursor.index), text });
    }
    return withCalculations(terms);
  }

  #term(cursor: Cursor): string {
    let term = this.#operand(cursor);
    for (;;) {
      const sign = cursor.sees('+ INTERVAL|- INTERVAL') && cursor.next().key;
      if (sign) term = `\`as shifted\`(${term}, ${this.#operand(cursor)}, ${sign}1)`;
      else if (this.scope.dialect !== 'postgres') return term;
      else if (cursor.take('::')) term = cursor.take('PG_LSN') ? term : this.#cast(term, cursor);
      else if (term.startsWith('now(') && cursor.take('-')) term = `\`as elapsed\`(${term}, ${this.#operand(cursor)})`;
      else if (LSN.test(term) && cursor.take('-')) term = `pg_wal_lsn_diff(${term}, ${this.#term(cursor)})`;
      else return term;
    }
  }

  #cast(term: string, cursor: Cursor): string {
    const type = readType(cursor, this.scope.dialect);
    const fraction = type.kind === 'decimal' || type.kind === 'float' ? ' * 1.0' : '';
    return `(\`as type\`(${term}, ${quoted(JSON.stringify(type))})${fraction})`;
  }

  #operand(cursor: Cursor): string {
    const { dialect, variable } = this.scope;
    const phrase = cursor.token?.key && cursor.take(STARTS[dialect]);
    if (phrase) {
      this.#isUpsert ||= phrase.startsWith('ON DUPLICATE');
      return PHRASES[dialect].get(phrase) ?? '';
    }
    const token = cursor.next();
    const { kind, key, text } = token;
    if (kind === 'string') return literal(text);
    if (kind === 'number') return checkedLiteral(text);
    if (kind === 'group') return `(${this.all(token.inner)} /*${token.end - 1}*/)`;
    if (key === 'CASE') return `${text} ${this.all(cursor.caseBody())}`;
    if (key === 'INTERVAL')
      return dialect === 'mysql'
        ? `(${cursor.take('-') ?? ''}${this.all([cursor.next()])} || ${quoted(` ${cursor.name()}`)})`
        : literal(cursor.value());
    if (variable && key.startsWith('@')) {
      cursor.take('GLOBAL .|SESSION .');
      return `(${literal(variable(key + cursor.name().toLowerCase()))})`;
    }
    if (/^(REGEXP|RLIKE|SIMILAR|DEFAULT)$/.test(key)) fault('unsupported', key);
    if (/^(DATE|TIMESTAMP)$/.test(key) && cursor.token?.kind === 'string')
      return this.#cast(literal(cursor.value()), new Cursor(this.sql, [token]));
    if (key === '||' && dialect === 'mysql') return 'OR';
    // A divisor goes through text, where 2.0 and 2 stay apart.
    if (key === '/' && cursor.token?.kind !== 'symbol') return `/ \`as divisor\`(${checked(this.#term(cursor))} || '')`;
    if (kind === 'symbol' && /[;?:$@#[\]`\0]/.test(key)) syntaxFault(this.sql, token.at);
    if (!isName(token)) return text;
    if (!cursor.sees('(')) return this.#name(token, cursor);

    const call = this.#call(token, cursor) + this.#window(cursor);
    return /^(SUM|AVG)$/.test(key) ? `\`as tidied\`(${call})` : call;
  }

  /** The clauses after a call that belong to its value. */
  #window(cursor: Cursor): string {
    let clauses = '';
    while (cursor.sees('FILTER (|OVER')) clauses += ` ${this.all([cursor.next()])} ${this.all([cursor.next()])}`;
    return clauses;
  }

  /** The session's own schema is SQLite's `main`, and needs no name. */
  #name(token: Token, cursor: Cursor): string {
    const isTable = /^(FROM|JOIN|INTO|UPDATE)$/.test(cursor.tokens[cursor.index - 2]?.key ?? '');
    const parts = [token];
    while (cursor.take('.')) parts.push(cursor.sees('*') ? cursor.next() : cursor.next('word', 'name'));
    if (token.text === this.scope.schema && parts.length === (isTable ? 2 : 3)) parts.shift();
    return parts.map(({ kind, text }) => (kind === 'name' ? identifier(text) : text)).join('.');
  }

  #call({ kind, key, text, at }: Token, cursor: Cursor): string {
    if (key === 'VALUES' && this.#isUpsert) return `excluded.${cursor.group((item) => identifier(item.name()))}`;
    if (KEYWORDS.test(key)) return text;
    if (/^as |^sqlite_|blob$|^printf$|^format$/i.test(text)) fault('no-function', text, { at });
    const isSource = /^(FROM|JOIN)$/.test(cursor.tokens[cursor.index - 2]?.key ?? '');
    const { inner, end } = cursor.next();
    if (key === 'EXTRACT' && inner[1]?.key === 'FROM')
      return `${this.all(inner.slice(0, 1))}(${this.all(inner.slice(2))})`;
    if (key === 'CAST') {
      const as = inner.findLastIndex((token) => token.key === 'AS');
      return this.#cast(this.all(inner.slice(0, as)), new Cursor(this.sql, inner.slice(as + 1)));
    }
    const quantifier = /^(DISTINCT|ALL)$/.exec(inner[0]?.key ?? '')?.[0] ?? '';
    const summand = inner.slice(quantifier ? 1 : 0);
    if (/^(SUM|AVG)$/.test(key) && isOneValue(summand)) {
      const value = checked(this.all(summand));
      const window = this.#window(cursor);
      const total = `${text}(${quantifier} ${value} /*${end - 1}*/)${window}`;
      const divisor = key === 'AVG' ? `count(${quantifier} ${value})${window}` : 1;

      return `\`as summed\`(${total}, max(abs(${value}))${window}, ${divisor})`;
    }
    if (key === 'GENERATE_SERIES' && this.scope.dialect === 'postgres') {
      if (!isSource) fault('unsupported', 'generate_series in this position');
      return this.#series(inner, cursor);
    }
    const call = `${FUNCTIONS.get(key) ?? (kind === 'name' ? identifier(text) : text)}(${this.all(inner)} /*${end - 1}*/)`;
    if (!isSource || !key.startsWith('PG_')) return call;
    const fields = this.scope.rowFunctions?.get(text)?.map((name, place) => `\`as field\`(v, ${place}) AS ${name}`);
    // Materialized, so that the function runs once and not for each field.
    return fields
      ? `(WITH r(v) AS MATERIALIZED (SELECT ${call}) SELECT ${fields} FROM r)`
      : `(SELECT ${call} AS ${text})`;
  }

  #series(limits: readonly Token[], cursor: Cursor): string {
    const [from, to, step = '1'] = commaParts(limits).map((part) => `(${this.all(part)})`);
    const isNamed =
      cursor.take('AS') ||
      (isName(cursor.token) && !cursor.sees('WHERE|ORDER|GROUP|LIMIT|JOIN|CROSS|LEFT|ON|UNION|RETURNING'));
    const name = identifier(isNamed ? cursor.name() : 'generate_series');
    const column = cursor.sees('(') ? cursor.group((item) => identifier(item.name())) : name;
    const within = (value: string) => `(${to} - (${value})) * ${step} >= 0`;
    return `(WITH RECURSIVE s(n) AS (SELECT ${from} WHERE ${within(`${from}`)} UNION ALL SELECT n + ${step} FROM s WHERE ${within(`n + ${step}`)}) SELECT n AS ${column} FROM s) ${name}`;
  }
}
