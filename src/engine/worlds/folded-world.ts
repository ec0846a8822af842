import type { World } from '../../world/world';

/*
 * A start world as a file. Its machines are installed alike: what is in it several times stands in the file once, which makes it a
 * quarter as long, and once in memory too, since worlds are values.
 */

/** Stands for a part; worlds have no such key. */
const PART = '\u00a7';
/** Characters of JSON below which a reference saves nothing. */
const SHORTEST = 40;

interface Folded {
  /** Each refers only to earlier ones. */
  readonly parts: readonly unknown[];
  readonly world: unknown;
}

export function foldWorld(world: World): string {
  const seen = new Map<string, number>();
  const count = (value: unknown): void => {
    if (!isBig(value)) return;
    const text = JSON.stringify(value);
    if (text.length < SHORTEST) return;
    const times = (seen.get(text) ?? 0) + 1;
    seen.set(text, times);
    if (times === 1 && typeof value === 'object') Object.values(value).forEach(count);
  };
  count(world);
  const parts: unknown[] = [];
  const places = new Map<string, number>();
  const fold = (value: unknown): unknown => {
    if (!isBig(value)) return value;
    const text = JSON.stringify(value);
    const known = places.get(text);
    if (known !== undefined) return { [PART]: known };
    const folded =
      typeof value === 'string'
        ? value
        : Array.isArray(value)
          ? value.map(fold)
          : Object.fromEntries(Object.entries(value).map(([key, each]) => [key, fold(each)]));
    if ((seen.get(text) ?? 0) < 2) return folded;
    places.set(text, parts.push(folded) - 1);
    return { [PART]: parts.length - 1 };
  };
  const folded: Folded = { world: fold(world), parts };
  return JSON.stringify(folded);
}

const isBig = (value: unknown): value is object | string =>
  typeof value === 'string' ? value.length >= SHORTEST : typeof value === 'object' && value !== null;

export function unfoldWorld({ parts, world }: Folded): World {
  const whole: unknown[] = [];
  const unfold = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    const part = (value as Record<string, unknown>)[PART];
    if (part !== undefined) return whole[part as number];
    const fields = value as Record<string, unknown>;
    for (const key in fields) fields[key] = unfold(fields[key]);
    return value;
  };
  for (const part of parts) whole.push(unfold(part));
  return unfold(world) as World;
}
