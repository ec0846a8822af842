import { entryOf } from '../../kernel/records';

type Fields = Readonly<Record<string, unknown>>;
/** A run of a list's earlier items, or one item that is made from the earlier item at `from`. */
type Items = { readonly from: number; count: number } | { readonly from: number; readonly change: Delta };

/**
 * How one JSON value differs from an earlier one. Unlike the kernel's patches, it keeps the order of fields, which a replay
 * depends on, and stays small when a long list or text grows.
 */
export type Delta =
  | { readonly value: unknown }
  | { readonly head: number; readonly text: string; readonly tail: number }
  | { readonly items: readonly Items[] }
  /** `keys` is present if fields were added, removed or reordered. */
  | { readonly fields: readonly (readonly [string, Delta])[]; readonly keys?: readonly string[] };

/** Texts are compared in blocks of this length, which is much faster than by character. */
const BLOCK = 128;

const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Null if nothing has changed. Parts that both values share are not visited. */
export function deltaBetween(before: unknown, after: unknown): Delta | null {
  if (before === after) return null;
  if (typeof before === 'string' && typeof after === 'string' && after.length > BLOCK) return textDelta(before, after);
  if (Array.isArray(before) && Array.isArray(after)) return listDelta(before, after);
  if (isFields(before) && isFields(after)) return fieldsDelta(before, after);
  return { value: after ?? null };
}

function textDelta(before: string, after: string): Delta {
  const shorter = Math.min(before.length, after.length);

  let head = 0;
  while (head + BLOCK <= shorter && before.slice(head, head + BLOCK) === after.slice(head, head + BLOCK)) head += BLOCK;

  let tail = 0;
  const lastBlock = (text: string) => text.slice(text.length - tail - BLOCK, text.length - tail);
  while (head + tail + BLOCK <= shorter && lastBlock(before) === lastBlock(after)) tail += BLOCK;

  return { head, text: after.slice(head, after.length - tail), tail };
}

function listDelta(before: readonly unknown[], after: readonly unknown[]): Delta | null {
  const items: Items[] = [];
  let positions: Map<unknown, number> | undefined;
  let isSame = before.length === after.length;
  let from = 0;

  for (const [at, item] of after.entries()) {
    if (from < before.length && before[from] !== item) {
      positions ??= new Map(before.map((each, position) => [each, position]));
      from = positions.get(item) ?? from;
    }

    const change = from < before.length ? deltaBetween(before[from], item) : { value: item ?? null };
    const last = items.at(-1);
    if (change) items.push({ from, change });
    else if (last && 'count' in last && last.from + last.count === from) last.count++;
    else items.push({ from, count: 1 });

    isSame &&= !change && from === at;
    from++;
  }
  return isSame ? null : { items };
}

/** JSON leaves out the fields that are undefined. */
const storedKeys = (fields: Fields) => Object.keys(fields).filter((key) => entryOf(fields, key) !== undefined);

function fieldsDelta(before: Fields, after: Fields): Delta | null {
  const keys = storedKeys(after);
  const fields: [string, Delta][] = [];
  for (const key of keys) {
    const change = deltaBetween(entryOf(before, key), entryOf(after, key));
    if (change) fields.push([key, change]);
  }

  const earlier = storedKeys(before);
  if (earlier.length !== keys.length || earlier.some((key, at) => key !== keys[at])) return { fields, keys };
  return fields.length > 0 ? { fields } : null;
}

/** Returns the later value, which shares its unchanged parts with `before`. */
export function applyDelta(before: unknown, delta: Delta | null): unknown {
  if (delta === null) return before;
  if ('value' in delta) return delta.value;

  if ('text' in delta) {
    const text = before as string;
    return text.slice(0, delta.head) + delta.text + text.slice(text.length - delta.tail);
  }

  if ('items' in delta) {
    const list = before as unknown[];
    return delta.items.flatMap((run) =>
      'count' in run ? list.slice(run.from, run.from + run.count) : [applyDelta(list[run.from], run.change)],
    );
  }

  const fields = before as Fields;
  const changes = new Map(delta.fields);
  const keys = delta.keys ?? Object.keys(fields);
  return Object.fromEntries(keys.map((key) => [key, applyDelta(entryOf(fields, key), changes.get(key) ?? null)]));
}
