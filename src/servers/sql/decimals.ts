// SQLite calculates with binary fractions, in which 0.1 + 0.2 is not 0.3. Sums and products are rounded to the places of their operands.

import { fault } from './errors';
import type { Fraction, Value } from './sqlite';

/** So many digits survive in a double. */
const DIGITS = 15;
/** The most that `toFixed` takes. */
const PLACES_MAX = 100;

/** Removes the error that binary arithmetic leaves in the last digits. */
export const tidied = (value: number): number => Number(value.toPrecision(DIGITS));

/** Refuses a decimal number that would lose digits. */
export function checkedLiteral(text: string): string {
  const isWhole = /^\d+$/.test(text) && BigInt(text) < 2n ** 63n;
  const digits = text.replace('.', '').replace(/^0+|0+$/g, '');

  return isWhole || /[^\d.]/.test(text) || digits.length <= DIGITS
    ? text
    : fault('unsupported', `a decimal with more than ${DIGITS} digits`);
}

function placesOf(value: number): number {
  const [digits = '', exponent] = value.toExponential().split('e');
  return Math.max(0, (digits.split('.')[1]?.length ?? 0) - Number(exponent));
}

/** A text counts as the number at its start. */
function numberOf(value: Exclude<Value, null>): number | bigint {
  if (typeof value !== 'string') return value;
  return /^\s*-?\d{1,18}\s*$/.test(value) ? BigInt(value) : Number.parseFloat(value) || 0;
}

function whole(left: bigint, operator: string, right: bigint): bigint {
  if (operator === '*') return left * right;
  if (operator === '%') return left % right;
  return operator === '+' ? left + right : left - right;
}

function fractional(left: number, operator: string, right: number): number {
  const places = [placesOf(left), placesOf(right)] as const;
  const rounded = (value: number, scale = Math.max(...places)) =>
    scale > PLACES_MAX ? value : Number(value.toFixed(scale));

  if (operator === '*') return tidied(left * right);
  if (operator === '%') return rounded(left - right * Math.trunc(tidied(left / right)));
  return rounded(operator === '+' ? left + right : left - right);
}

/** Where values cancel out, the error is that of the largest, so only its digits count. An average has a `divisor`. */
export function summed(result: Value, largest: number, divisor: number): Value | Fraction {
  if (typeof result !== 'number') return result;

  const total = result * divisor;
  const places = Math.max(0, DIGITS - 1 - Math.floor(Math.log10(largest)));
  if (Math.abs(total) >= largest || places > PLACES_MAX) return { fraction: tidied(result) };

  // A negative zero would print its sign.
  return { fraction: tidied(Number(total.toFixed(places)) / divisor) || 0 };
}

/** `operator` is `+`, `-`, `*` or `%`. */
export function calculated(one: Value, operator: string, other: Value): Value | Fraction {
  if (one === null || other === null) return null;

  const [left, right] = [numberOf(one), numberOf(other)];
  if (operator === '%' && Number(right) === 0) return null;
  if (typeof left !== 'bigint' || typeof right !== 'bigint')
    return { fraction: fractional(Number(left), operator, Number(right)) };

  const result = whole(left, operator, right);
  return BigInt.asIntN(64, result) === result ? result : fault('unsupported', 'a whole number beyond 64 bits');
}
