import { bitsOf, holdingBits } from '../../../shell/memory';

/** A number with so many digits behind its point, all of them exact. */
export interface Decimal {
  readonly units: bigint;
  readonly scale: number;
}

export const ZERO: Decimal = { units: 0n, scale: 0 };
export const ONE: Decimal = { units: 1n, scale: 0 };

function raised(base: bigint, exponent: number): bigint {
  holdingBits(bitsOf(base) * exponent);
  return base ** BigInt(exponent);
}

const power = (scale: number) => raised(10n, scale);

/** The same number with another scale; what is behind it is cut off. */
export function rescale({ units, scale }: Decimal, wanted: number): Decimal {
  if (wanted === scale) return { units, scale };
  return { units: wanted > scale ? units * power(wanted - scale) : units / power(scale - wanted), scale: wanted };
}

export function add(a: Decimal, b: Decimal): Decimal {
  const scale = Math.max(a.scale, b.scale);
  return { units: rescale(a, scale).units + rescale(b, scale).units, scale };
}

export function negate({ units, scale }: Decimal): Decimal {
  return { units: -units, scale };
}

export function compare(a: Decimal, b: Decimal): number {
  const { units } = add(a, negate(b));
  return units < 0n ? -1 : units > 0n ? 1 : 0;
}

/** A product has as many digits as its factors together, but no more than the larger of their scales and `scale`. */
export function multiply(a: Decimal, b: Decimal, scale: number): Decimal {
  holdingBits(bitsOf(a.units) + bitsOf(b.units));
  const whole = { units: a.units * b.units, scale: a.scale + b.scale };
  return rescale(whole, Math.min(whole.scale, Math.max(scale, a.scale, b.scale)));
}

export function divide(a: Decimal, b: Decimal, scale: number): Decimal {
  const top = a.units * power(scale + b.scale);
  return { units: top / (b.units * power(a.scale)), scale };
}

export function remainder(a: Decimal, b: Decimal, scale: number): Decimal {
  const wanted = Math.max(a.scale, b.scale + scale);
  const quotient = divide(a, b, scale);
  return rescale(add(a, negate({ units: quotient.units * b.units, scale: quotient.scale + b.scale })), wanted);
}

export function raise(base: Decimal, exponent: number, scale: number): Decimal {
  const size = Math.abs(exponent);
  const whole = { units: raised(base.units, size), scale: base.scale * size };
  if (exponent < 0) return divide(ONE, whole, scale);
  return rescale(whole, Math.min(whole.scale, Math.max(scale, base.scale)));
}

export function squareRoot(value: Decimal, scale: number): Decimal {
  const wanted = Math.max(scale, value.scale);
  const { units } = rescale(value, 2 * wanted);
  if (units < 2n) return { units, scale: wanted };
  let guess = 1n << BigInt(Math.ceil(units.toString(2).length / 2));
  for (let next = (guess + units / guess) >> 1n; next < guess; next = (guess + units / guess) >> 1n) guess = next;
  return { units: guess, scale: wanted };
}

const DIGITS = '0123456789ABCDEF';

/** A number as it is typed in a base. A single digit counts for itself, others are cut to the base. */
export function parseDecimal(text: string, base: number): Decimal {
  const [whole = '', fraction = ''] = text.split('.');
  const value = (digit: string) =>
    text.length === 1 ? DIGITS.indexOf(digit) : Math.min(DIGITS.indexOf(digit), base - 1);
  let units = 0n;
  for (const digit of whole) units = units * BigInt(base) + BigInt(value(digit));
  if (fraction === '') return { units, scale: 0 };
  let part = 0n;
  for (const digit of fraction) part = part * BigInt(base) + BigInt(value(digit));
  const scale = fraction.length;
  return { units: units * power(scale) + (part * power(scale)) / BigInt(base) ** BigInt(scale), scale };
}

/** A number in a base, without a zero before its point. */
export function decimalText(value: Decimal, base: number): string {
  const { units, scale } = value;
  if (units === 0n) return '0';
  const sign = units < 0n ? '-' : '';
  const size = units < 0n ? -units : units;
  const whole = size / power(scale);
  let fraction = size % power(scale);
  if (base === 10)
    return `${sign}${whole === 0n ? '' : whole}${scale > 0 ? `.${fraction.toString().padStart(scale, '0')}` : ''}`;
  const digits = (number: bigint): string[] => {
    const found: string[] = [];
    for (let rest = number; rest > 0n; rest /= BigInt(base)) {
      const digit = Number(rest % BigInt(base));
      found.unshift(
        base <= 16 ? (DIGITS[digit] as string) : ` ${String(digit).padStart(String(base - 1).length, '0')}`,
      );
    }
    return found;
  };
  let out = sign + digits(whole).join('');
  if (scale === 0) return out;
  out += '.';
  // As many digits as it takes to tell the fraction.
  for (let reached = 1n; reached < power(scale); reached *= BigInt(base)) {
    fraction *= BigInt(base);
    const digit = Number(fraction / power(scale));
    out += base <= 16 ? DIGITS[digit] : ` ${String(digit).padStart(String(base - 1).length, '0')}`;
    fraction %= power(scale);
  }
  return out;
}
