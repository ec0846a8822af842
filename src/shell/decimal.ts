// Prints finite numbers as C does: exactly, to any precision, with ties going to the even digit. JavaScript's own
// methods throw beyond 100 digits and round ties up.
import { holding } from './memory';

/** No double has a non-zero digit beyond this many decimal places. */
const PLACES_MAX = 1074;

/** Returns the digits of |value| × 10^places, rounded to a whole number. `places` may be negative. */
function scaledDigits(value: number, places: number): string {
  if (places > PLACES_MAX) return scaledDigits(value, PLACES_MAX) + '0'.repeat(holding(places - PLACES_MAX));
  let whole = Math.abs(value);
  let doublings = 0n;
  for (; whole % 1 > 0; doublings++) whole *= 2;

  const numerator = BigInt(whole) * 10n ** BigInt(Math.max(0, places));
  const denominator = (10n ** BigInt(Math.max(0, -places))) << doublings;
  const quotient = numerator / denominator;
  const roundsUp = 2n * (numerator % denominator) + (quotient % 2n) > denominator;
  return String(roundsUp ? quotient + 1n : quotient);
}

function withPoint(value: number, digits: string, places: number): string {
  const sign = value < 0 || Object.is(value, -0) ? '-' : '';
  const padded = digits.padStart(holding(places + 1), '0');
  return places === 0 ? sign + padded : `${sign}${padded.slice(0, -places)}.${padded.slice(-places)}`;
}

/** `%f`. */
export function fixedNotation(value: number, places: number): string {
  return withPoint(value, scaledDigits(value, places), places);
}

const exponentOf = (text: string) => Number(text.split('e')[1]);

/** `%e`. */
export function exponentNotation(value: number, places: number): string {
  const magnitude = exponentOf(value.toExponential(100));
  const digits = scaledDigits(value, places - magnitude);
  // Rounding can carry into a further digit, as from 9.99 to 10.0.
  const power = digits.length > places + 1 ? magnitude + 1 : magnitude;
  const mantissa = withPoint(value, digits.slice(0, places + 1), places);
  return `${mantissa}e${power < 0 ? '-' : '+'}${String(Math.abs(power)).padStart(2, '0')}`;
}

/** `%g`, or `%#g` with `keepsZeros`. */
export function generalNotation(value: number, precision: number, keepsZeros = false): string {
  const digits = Math.max(1, keepsZeros ? precision : Math.min(precision, PLACES_MAX));
  const scientific = exponentNotation(value, digits - 1);
  const power = exponentOf(scientific);
  const text = power < -4 || power >= digits ? scientific : fixedNotation(value, digits - 1 - power);
  return keepsZeros ? text : text.replace(/\.\d+/, (fraction) => fraction.replace(/\.?0*$/, ''));
}
