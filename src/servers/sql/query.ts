import { entryOf } from '../../kernel/records';
import { fault } from './errors';
import { openTable, type Scope } from './scope';
import { cachedSelect } from './select-cache';
import type { Rows } from './sqlite';
import { type Column, done, findColumn, type Result, type Table } from './table';
import { Cursor, commaParts, flattened, isName, type Token } from './tokens';
import { identifier, Translator, unmarked } from './translation';
import { isNumeric, shown, type Type } from './types';
import { Workspace } from './workspace';

const CONDITION =
  /^(=|<>|!=|[<>]=?|AND|OR|NOT|IS|IN|I?LIKE|BETWEEN|EXISTS|TRUE|FALSE|BOOL|BOOLEAN|PG_IS_IN_RECOVERY|PG_RELOAD_CONF|PG_PROMOTE|PG_IS_WAL_REPLAY_PAUSED|PG_(CANCEL|TERMINATE)_BACKEND)$/;

/** The expressions that a statement selects or returns. */
function selected(tokens: readonly Token[]): Token[][] {
  const returning = tokens.findIndex(({ key }) => key === 'RETURNING');
  const rest = tokens.slice(1 + (returning < 0 ? tokens.findIndex(({ key }) => key === 'SELECT') : returning));
  const end = rest.findIndex(({ key }) => /^(FROM|WHERE|UNION|EXCEPT|INTERSECT|ORDER|LIMIT)$/.test(key));
  return commaParts(rest.slice(rest[0]?.key === 'DISTINCT' ? 1 : 0, end < 0 ? undefined : end));
}

/** MySQL heads a column with its expression, PostgreSQL with the name of its function. */
function headingOf(item: readonly Token[], { scope, statement }: Workspace): string {
  const [first, second] = item;
  if (scope.dialect === 'mysql')
    return first?.kind === 'string' && !second ? first.text : statement.sql.slice(first?.at, item.at(-1)?.end);
  const cast = item.findIndex(({ key }) => key === '::');
  const isSimple = (cast < 0 ? item.length : cast) === (second?.kind === 'group' ? 2 : 1) || first?.key === 'CASE';
  if (first && isName(first) && isSimple && !/^(NULL|TRUE|FALSE)$/.test(first.key)) return first.text;
  return (cast === 1 && item.length === 3 && item[2]?.text.replace(/^int(eger)?$/, 'int4')) || '?column?';
}

/** The conditions inside a `CASE` say nothing about its value. */
function isCondition(item: readonly Token[]): boolean {
  let depth = 0;
  for (const { key } of item) {
    if (key === 'CASE') depth++;
    else if (key === 'END') depth--;
    else if (depth <= 0 && CONDITION.test(key)) return true;
  }
  return false;
}

/** SQLite knows no truth values and no decimal places: what an expression has of them is read off its words. */
function typeOf(item: readonly Token[], { scope, tables }: Workspace): Pick<Type, 'kind' | 'scale'> {
  const [first, second] = item;
  const isMysql = scope.dialect === 'mysql';
  if (!isMysql && isCondition(item)) return { kind: 'boolean' };
  const isArithmetic = item.every(
    ({ kind }, at) => kind !== 'group' || /^(SUM|AVG|MIN|MAX|ABS|COALESCE|IFNULL|\W*)$/.test(item[at - 1]?.key ?? ''),
  );
  const places =
    first?.key === 'ROUND' &&
    !item.some(({ kind }) => kind === 'symbol') &&
    commaParts(second?.inner ?? [])[1]?.[0]?.text;
  if (places && /^\d$/.test(places)) return { kind: 'decimal', scale: Number(places) };
  const tokens = flattened(item);
  const types = tokens
    .filter(isName)
    .flatMap(({ text }) => [...tables.values()].flatMap(({ table }) => findColumn(table, text)?.type ?? []));
  const scales = [
    ...types.map(({ scale = 0 }) => scale),
    ...tokens.map(({ kind, text }) => (kind === 'number' && text.split('.')[1]?.length) || 0),
  ];
  const divides = tokens.some(({ key }) => key === '/' || key === 'AVG');
  const isLoose = types.some(({ kind, scale }) => kind === 'float' || (kind === 'decimal' && scale === undefined));
  if (
    !isArithmetic ||
    isLoose ||
    (divides && !isMysql) ||
    tokens.some(({ key }) => /^(SELECT|CASE|@)$/.test(key) || CONDITION.test(key))
  )
    return { kind: 'float' };
  const multiplies = tokens.some(({ key }) => key === '*');
  const scale = scales.reduce((sum, each) => (multiplies ? sum + each : Math.max(sum, each)), 0) + (divides ? 4 : 0);
  return { kind: 'decimal', scale: Math.min(scale, 15) || undefined };
}

/** The function in FROM that a column of `*` is named after. */
const callOf = (name: string, { tokens }: Cursor) =>
  tokens.filter(({ text }, at) => text === name && tokens[at + 1]?.kind === 'group');

function resultOf(workspace: Workspace, found: Rows): Pick<Result, 'columns' | 'rows'> {
  if (found.columns.length === 0) return done();
  const { scope, statement, tables } = workspace;
  const items = selected(statement.tokens);
  const translator = new Translator(scope, statement.sql);
  const columns = found.columns.map(({ name, table, origin }, at) => {
    // Behind a `*` the columns are counted from the end.
    const star = items.findIndex((each) => each.at(-1)?.key === '*');
    const item = items[star < 0 || at < star ? at : Math.max(star, at + items.length - found.columns.length)] ?? [];
    const source = [...tables.values()].find((each) => each.table.name === table)?.table;
    const column = source && findColumn(source, origin);
    const type = column?.type ?? typeOf(item[0]?.key === '*' ? callOf(name, statement) : item, workspace);
    const isComputed = unmarked(translator.all(item)) === unmarked(name) && item[0]?.kind !== 'name';
    return {
      name: isComputed || name.includes('/*') ? headingOf(item, workspace) : name,
      type,
      isNumeric: column
        ? isNumeric(column.type)
        : type.kind !== 'boolean' &&
          found.rows.every((row) => typeof row[at] !== 'string') &&
          found.rows.some((row) => row[at] !== null),
      declared: column?.type,
      isNullable: !!column && !column.isRequired,
    };
  });
  return { columns, rows: found.rows.map((row) => row.map((value, at) => shown(value, columns[at]?.type))) };
}

/** What follows the table's name in an INSERT, with every column named and every DEFAULT spelt out. */
function insertion(cursor: Cursor, table: Table, translator: Translator): string {
  const { scope } = translator;
  const isMysql = scope.dialect === 'mysql';
  const column = (item: Cursor): Column => {
    const { text, at } = item.next('word', 'name');
    return findColumn(table, text) ?? fault('no-column', text, { at });
  };
  if (cursor.token?.kind === 'group' && cursor.token.inner.length === 0) cursor.next();
  let columns = cursor.sees('(') ? cursor.group(column) : table.columns;
  let rows: Token[][][] = [];
  if (cursor.take('VALUES|VALUE'))
    rows = cursor.list(() => cursor.next('group').inner).map((row) => (row.length > 0 ? commaParts(row) : []));
  else if (cursor.take('DEFAULT VALUES')) rows = [[]];
  else if (isMysql && cursor.take('SET')) {
    const settings = cursor.list(() => {
      const [name, , from] = [column(cursor), cursor.expect('='), cursor.index];
      cursor.until(',|ON');
      return { name, value: cursor.tokens.slice(from, cursor.index) };
    });
    [columns, rows] = [settings.map(({ name }) => name), [settings.map(({ value }) => value)]];
  }
  if (!isMysql && columns === table.columns && cursor.sees('SELECT')) {
    // PostgreSQL gives the columns after the selected ones their defaults.
    const end = cursor.tokens.findIndex(({ key }) => key === 'RETURNING');
    const items = selected(cursor.tokens.slice(cursor.index, end < 0 ? undefined : end));
    if (items.every((item) => item.at(-1)?.key !== '*')) columns = columns.slice(0, items.length);
  }
  const lacking = table.columns.find(
    (each) => !columns.includes(each) && each.isRequired && !each.isCounted && each.default === undefined,
  );
  if (isMysql && lacking) fault('no-default', lacking.name);
  const values = rows.map((row, number) => {
    const mayBeShort = columns === table.columns && (!isMysql || row.length === 0);
    if (row.length > columns.length || (row.length < columns.length && !mayBeShort))
      fault('value-count', row.length > columns.length ? 'values' : 'columns', {
        row: number + 1,
        at: row[columns.length]?.[0]?.at,
      });
    return `(${columns.map(({ default: usual = 'NULL' }, at) => (!row[at] || row[at][0]?.key === 'DEFAULT' ? Translator.text(scope, usual) : translator.all(row[at])))})`;
  });
  return `(${columns.map(({ name }) => identifier(name))}) ${values.length > 0 ? `VALUES ${values}` : ''}`;
}

/** The rest of an UPDATE or DELETE. MySQL's may have an ORDER BY and a LIMIT. */
function limited(tokens: readonly Token[], name: string, translator: Translator): string {
  if (translator.scope.dialect !== 'mysql' || !tokens.some(({ key }) => key === 'LIMIT')) return translator.all(tokens);
  const at = tokens.findIndex(({ key }) => /^(WHERE|ORDER|LIMIT)$/.test(key));
  return `${translator.all(tokens.slice(0, at))} WHERE _rowid_ IN (SELECT _rowid_ FROM ${name} ${translator.all(tokens.slice(at))})`;
}

/** `cursor` stands after the verb and its modifiers. PostgreSQL's `UPDATE … FROM` is left to SQLite, which has it too. */
function namesSeveralTables({ tokens, index }: Cursor, verb: string, isMysql: boolean): boolean {
  const rest = tokens.slice(index);
  const end = rest.findIndex(({ key }) => /^(SET|WHERE|ORDER|LIMIT|RETURNING)$/.test(key));
  const head = end < 0 ? rest : rest.slice(0, end);
  const has = (keys: RegExp) => head.some(({ key }) => keys.test(key));
  if (verb === 'UPDATE') return isMysql && rest[end]?.key === 'SET' && has(/^(,|JOIN|STRAIGHT_JOIN)$/);
  if (verb !== 'DELETE') return false;
  return head[0]?.key === 'FROM' ? has(/^USING$/) : isMysql && isName(head[0]) && has(/^FROM$/);
}

function change(workspace: Workspace, verb: string): Result {
  const { scope, statement: cursor } = workspace;
  const isMysql = scope.dialect === 'mysql';
  const inserts = verb === 'INSERT' || verb === 'REPLACE';
  const ignoring = isMysql && cursor.take('IGNORE') ? 'OR IGNORE' : '';
  if (namesSeveralTables(cursor, verb, isMysql)) fault('unsupported', `${verb} with several tables`);
  if (verb === 'DELETE') cursor.expect('FROM');
  if (inserts && !cursor.take('INTO') && !isMysql) cursor.fail();
  const target = cursor.tableName();
  const opened = openTable(scope, target, inserts ? 'INSERT' : verb);
  const has = (word: string) => cursor.tokens.some(({ key }) => key === word);
  if (verb === 'REPLACE') scope.folder(target, 'DELETE');
  if (has('UPDATE')) scope.folder(target, 'UPDATE');
  if (has('RETURNING') || (!inserts && has('WHERE'))) scope.folder(target, 'SELECT');
  const schema = target.schema === scope.schema ? undefined : target.schema;
  const name = workspace.loadTarget(opened, schema);
  const relatives = workspace.loadRelatives(opened, schema);
  const translator = new Translator(scope, cursor.sql);
  const head = inserts
    ? `INTO ${name} ${insertion(cursor, opened.table, translator)}`
    : verb === 'DELETE'
      ? `FROM ${name}`
      : name;
  const rest = cursor.tokens.slice(cursor.index);
  // SQLite's own RETURNING would show rows as they were before the triggers.
  const returned =
    verb !== 'DELETE' && has('RETURNING')
      ? rest.splice(rest.findIndex(({ key }) => key === 'RETURNING')).slice(1)
      : null;
  const count = () => Number(workspace.run(`SELECT count(*) FROM ${name}`).rows[0]?.[0]);
  const before = count();
  const found = workspace.run(
    `${verb} ${ignoring} ${head} ${inserts ? translator.all(rest) : limited(rest, name, translator)}`,
  );
  const { written, changed, tried, insertId } = workspace;
  const rows = returned
    ? workspace.run(`SELECT ${translator.all(returned)} FROM ${name} WHERE _rowid_ IN (${[...written]})`)
    : found;
  for (const each of [name, ...relatives]) workspace.save(each);
  // MySQL counts only rows that differ, and those that an INSERT or a REPLACE writes over twice.
  const added = count() - before;
  const counts: Record<string, number> = {
    UPDATE: changed.size,
    INSERT: added + 2 * changed.size,
    REPLACE: 2 * tried - added,
  };
  const affected = (isMysql ? entryOf(counts, verb) : undefined) ?? found.changes;
  return { ...resultOf(workspace, rows), verb, affected, insertId, matched: inserts ? tried : found.changes };
}

/** Runs a SELECT, INSERT, UPDATE or DELETE. Undefined: the statement is none of them. */
export function runQuery(scope: Scope, cursor: Cursor): Result | undefined {
  const verb = cursor.take(`INSERT|UPDATE|DELETE${scope.dialect === 'mysql' ? '|REPLACE' : ''}`);
  if (verb) return Workspace.use(scope, cursor, (workspace) => change(workspace, verb));
  if (!cursor.sees('SELECT|WITH|VALUES')) return undefined;
  const { tokens } = cursor;
  const writing = tokens.find(({ key }, at) => /^(INTO|UPDATE|DELETE)$/.test(key) && tokens[at - 1]?.key !== 'FOR');
  if (writing) fault('unsupported', `${tokens[0]?.key} ... ${writing.key}`);
  return cachedSelect(scope, cursor, (workspace, translation) => ({
    ...done('SELECT'),
    ...resultOf(workspace, workspace.run(translation)),
  }));
}

/** A query of the server's own making. */
export function query(scope: Scope, sql: string): Result {
  const cursor = Cursor.of(sql, scope.dialect);
  return runQuery(scope, cursor) ?? cursor.fail();
}
