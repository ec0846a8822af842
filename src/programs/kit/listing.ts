import { namesIn, notSimulated } from '../../kernel/support';
import { type Column, table } from './table';
import { utilLinux } from './table-styles';

/** A column that the user can select by name, as in `-o NAME,SIZE`. */
export interface Field<Item> {
  readonly name: string;
  readonly align?: Column['align'];
  /** The column's least width once a value is as wide as the heading. */
  readonly preferredWidth?: number;
  /** Whether the tree lines are drawn in this column. */
  readonly tree?: boolean;
  readonly value: (item: Item) => string;
  /** The value's type in JSON output. Defaults to a string. */
  readonly json?: 'number' | 'boolean' | 'list';
}

/** A row and its child rows. */
export interface Branch<Item> {
  readonly item: Item;
  readonly below: readonly Branch<Item>[];
}

export type ListingFormat = 'table' | 'raw' | 'pairs' | 'json';

/**
 * Resolves an `-o` list, ignoring case. A leading `+` appends to the `usual` fields, which are also the default. If a
 * name is unknown, it returns the list from that name on, as a string for the error message.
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

/** Words the failure of `chooseFields`, given what it returned. `real` lists the columns of the real tool. */
export function columnComplaint(rest: string, real: string): string {
  const [name = ''] = rest.split(',');
  return namesIn(real).includes(name.toUpperCase()) ? notSimulated(`column ${name}`) : `unknown column: ${rest}`;
}

/** Flattens a tree of rows, depth first. */
export function flat<Item>(branches: readonly Branch<Item>[]): Branch<Item>[] {
  return branches.flatMap(({ item, below }) => [{ item, below: [] }, ...flat(below)]);
}

/** Pairs each row with its tree prefix: `├─`, `└─` and the vertical lines to later rows. */
function drawn<Item>(branches: readonly Branch<Item>[], lead: string | null = null): { item: Item; mark: string }[] {
  return branches.flatMap(({ item, below }, at) => {
    const last = at === branches.length - 1;
    const inner = lead === null ? '' : lead + (last ? '  ' : '│ ');
    return [{ item, mark: lead === null ? '' : lead + (last ? '└─' : '├─') }, ...drawn(below, inner)];
  });
}

/** Replaces the characters that match `special` with `\xNN`. */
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

/** Formats rows as util-linux does: a table with a tree (the default), `--raw`, `--pairs` or `--json`. */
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
    const columns = fields.map(({ name, align = 'left', preferredWidth, value }): Column => {
      const isWidened = preferredWidth && rows.some(({ item }) => value(item).length >= name.length);
      return { heading: name, align, minWidth: isWidened ? preferredWidth : 0 };
    });
    const cells = rows.flatMap(({ item, mark }) => {
      // A multi-line cell makes the whole row taller.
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
