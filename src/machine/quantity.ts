import { entryOf } from '../kernel/records';

/** How a program reads numbers with units, such as `1h 30min` or `10M`. */
export interface QuantityDialect {
  /** What each unit counts; the empty one is that of a bare number. */
  readonly units: Readonly<Record<string, number>>;
  readonly anyCase?: boolean;
  /** Source of the regular expression of a number; whole numbers if not said. */
  readonly number?: string;
  /** Blanks may stand around numbers and units. */
  readonly blanks?: boolean;
  /** Several quantities behind each other are added up. */
  readonly sum?: boolean;
  /** Words without an end: `infinity`. */
  readonly endless?: RegExp;
}

/** `1.5`, `2.`, `.5`. */
export const DECIMAL = '(?:\\d+\\.?\\d*|\\.\\d+)';

const patterns = new Map<string, RegExp>();

function patternOf({ number = '\\d+', blanks = false }: QuantityDialect): RegExp {
  const blank = blanks ? '\\s*' : '';
  const source = `${blank}(${number})${blank}([^\\s\\d.,+-]*)${blank}`;
  const known = patterns.get(source) ?? new RegExp(source, 'y');
  patterns.set(source, known);
  return known;
}

/** The quantity that a text stands for, in the measure of the dialect's units; undefined where it is none. */
export function readQuantity(text: string, dialect: QuantityDialect): number | undefined {
  if (dialect.endless?.test(text)) return Number.POSITIVE_INFINITY;
  const pattern = patternOf(dialect);
  let total: number | undefined;
  let at = 0;
  while (at < text.length) {
    if (total !== undefined && !dialect.sum) return undefined;
    pattern.lastIndex = at;
    const found = pattern.exec(text);
    const unit = found?.[2] ?? '';
    const scale = entryOf(dialect.units, dialect.anyCase ? unit.toLowerCase() : unit);
    if (!found || scale === undefined) return undefined;
    total = (total ?? 0) + Number(found[1]) * scale;
    at = pattern.lastIndex;
  }
  return total;
}
