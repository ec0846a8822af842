/** One position of a calendar expression, such as the hours. */
export interface FieldKind {
  readonly min: number;
  /** The first value that is too large. */
  readonly limit: number;
  readonly hasFractions?: boolean;
  /** A repetition without an end runs towards `min`, as for days that count from the end of the month. */
  readonly descends?: boolean;
}

/** A field, or one entry of its list: how systemd prints it, and every value that it matches. */
export interface Field {
  readonly text: string;
  readonly values: readonly number[];
}

const ENTRY = /^(\d+(?:\.\d+)?)(?:\.\.(\d+(?:\.\d+)?))?(?:\/(\d+(?:\.\d+)?))?$/;
/** The simulated clock has no finer step, in seconds. */
const TICK = 0.001;

const toSixPlaces = (value: number) => Math.round(value * 1e6) / 1e6;

function print(value: number, digits = 2): string {
  return value.toFixed(Number.isInteger(value) ? 0 : 6).replace(/^\d+/, (whole) => whole.padStart(digits, '0'));
}

/** Counts from a value for as long as the field allows. */
function series(from: number, step: number, { min, limit }: FieldKind): number[] {
  const values: number[] = [];
  for (let value = from; value >= min && value < limit; value = toSixPlaces(value + step)) values.push(value);
  return values;
}

/** Expands `A`, `A/STEP`, `A..B` or `A..B/STEP`. */
function expandEntry(entry: string, kind: FieldKind): Field | undefined {
  const numbers = ENTRY.exec(entry)?.slice(1) ?? [];
  const [from, to, every] = numbers.map((digits) => (digits ? toSixPlaces(Number(digits)) : undefined));
  if (from === undefined || every === 0) return undefined;
  const step = Math.max(every ?? 1, TICK);
  const suffix = `/${print(every ?? 1, 1)}`;

  if (to === undefined && every !== undefined) {
    const values = series(from, kind.descends ? -step : step, kind);
    return values.length > 1 ? { text: print(from) + suffix, values } : undefined;
  }

  const end = to ?? from;
  const values = series(from, step, kind).filter((value) => value <= end);
  const last = values.at(-1);
  const isComplete = last !== undefined && last + step > end;
  if (!isComplete) return undefined;
  const rest = last === from ? '' : `..${print(last)}${step === 1 ? '' : suffix}`;
  return { text: print(from) + rest, values };
}

/** Expands `*` or a list of entries into ascending values. Returns undefined if the text is invalid. */
export function expandField(text: string, kind: FieldKind): Field | undefined {
  if (text === '*') return { text, values: series(kind.min, 1, kind) };
  if (!kind.hasFractions && /\d\.\d/.test(text)) return undefined;
  const entries = text.split(',').map((entry) => expandEntry(entry, kind));
  if (!entries.every((entry) => entry !== undefined)) return undefined;

  // A range is printed after the other entries that start with the same value.
  const sortKey = (entry: string) => entry.replace('..', '~');
  const texts = [...new Set(entries.map((entry) => entry.text))].sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1));
  const values = [...new Set(entries.flatMap((entry) => entry.values))].sort((a, b) => a - b);
  return { text: texts.join(','), values };
}
