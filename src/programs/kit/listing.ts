import { type Column, table } from './table';
import { utilLinux } from './table-styles';

/** A column that a user can ask for by its name, as in `-o NAME,SIZE`. */
export interface Field<Item> {
  readonly name: string;
  readonly align?: Column['align'];
  /** The rows' tree hangs on this column. */
  readonly tree?: boolean;
  readonly value: (item: Item) => string;
  /** How JSON has it where it isn't a text. */
  readonly json?: 'number' | 'boolean' | 'list';
}

/** A row, and the rows that hang on it. */
export interface Branch<Item> {
  readonly item: Item;
  readonly below: readonly Branch<Item>[];
}

export type ListingFormat = 'table' | 'raw' | 'pairs' | 'json';

/**
 * The fields that an `-o` list names, in any case; `+` before the list adds them to the usual ones. A text: what follows
 * from the first name that there isn't.
 */
export function chooseFields<F extends { readonly name: string }>(
  all: readonly F[],
  usual: readonly string[],
  list?: string | null,
): F[] | string {
  const names = list?.replace(/^\+/, '').split(',') ?? [];
  const chosen = list?.startsWith('+') === false ? [] : usual;
  const fields: F[] = [];
  for (const [at, name] of [...chosen, ...names].entries()) {
    const field = all.find((one) => one.name.toLowerCase() === name.toLowerCase());
    if (!field) return names.slice(at - chosen.length).join(',');
    fields.push(field);
  }
  return fields;
}

/** Rows without their tree. */
export function flat<Item>(branches: readonly Branch<Item>[]): Branch<Item>[] {
  return branches.flatMap(({ item, below }) => [{ item, below: [] }, ...flat(below)]);
}

/** Each row with what is drawn before its text: `├─`, `└─`, and lines that go on to later rows. */
function drawn<Item>(branches: readonly Branch<Item>[], lead: string | null = null): { item: Item; mark: string }[] {
  return branches.flatMap(({ item, below }, at) => {
    const last = at === branches.length - 1;
    const inner = lead === null ? '' : lead + (last ? '  ' : '│ ');
    return [{ item, mark: lead === null ? '' : lead + (last ? '└─' : '├─') }, ...drawn(below, inner)];
  });
}

/** What parts cells or can't be seen, as its code. */
function escaped(text: string, special: RegExp): string {
  return text.replace(special, (character) => `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`);
}

function jsonValue({ json }: Field<never>, text: string, indent: string): string {
  if (json === 'list') {
    const parts = text === '' ? ['null'] : text.split('\n').map((part) => JSON.stringify(part));
    return `[\n${parts.map((part) => `${indent}    ${part}`).join(',\n')}\n${indent}]`;
  }
  if (text === '') return 'null';
  if (json === 'boolean') return String(text !== '0');
  return json === 'number' ? text : JSON.stringify(text);
}

function jsonRows<Item>(fields: readonly Field<Item>[], branches: readonly Branch<Item>[], indent: string): string {
  const inner = `${indent}   `;
  const objects = branches.map(({ item, below }) => {
    const pairs = fields.map(
      (field) => `${inner}"${field.name.toLowerCase()}": ${jsonValue(field, field.value(item), inner)}`,
    );
    if (below.length > 0) pairs.push(`${inner}"children": [\n${jsonRows(fields, below, `${inner}   `)}\n${inner}]`);
    return `{\n${pairs.join(',\n')}\n${indent}}`;
  });
  return `${indent}${objects.join(',')}`;
}

/** A listing of util-linux: as a table with a tree, `--raw`, `--pairs` or `--json`. */
export function listing<Item>(
  title: string,
  fields: readonly Field<Item>[],
  branches: readonly Branch<Item>[],
  format: ListingFormat = 'table',
  headings = true,
): string {
  if (format === 'json') return `{\n   "${title}": [\n${jsonRows(fields, branches, '      ')}\n   ]\n}\n`;
  const rows = drawn(branches);
  if (format === 'table') {
    const columns = fields.map(({ name, align }): Column => (align ? { heading: name, align } : { heading: name }));
    const cells = rows.flatMap(({ item, mark }) => {
      // A cell of several lines makes its row that high.
      const lines = fields.map(({ value }) => value(item).split('\n'));
      const below = mark.replace('├─', '│ ').replace('└─', '  ');
      return Array.from({ length: Math.max(...lines.map(({ length }) => length)) }, (_, line) =>
        fields.map(({ tree }, at) => (tree ? (line === 0 ? mark : below) : '') + (lines[at]?.[line] ?? '')),
      );
    });
    return table(utilLinux, columns, cells, { headings });
  }
  const lines = rows.map(({ item }) =>
    fields.map(({ name, value }) =>
      format === 'raw'
        ? escaped(value(item).trim(), /[\s\\\x00-\x1f\x7f]/g)
        : `${name}="${escaped(value(item).trim(), /["\\$`\x00-\x1f\x7f]/g)}"`,
    ),
  );
  const head = format === 'raw' && headings ? [fields.map(({ name }) => name)] : [];
  return [...head, ...lines].map((cells) => `${cells.join(' ')}\n`).join('');
}
