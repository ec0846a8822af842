// What a reading takes from a look's output, and when two of its values are equal.
import { normalise } from '../../../src/conformance/normalise';
import type { Sight } from './runs';
import type { Reading } from './sheets';

export type Value = string | number | boolean;

function matches(pattern: string, text: string): string[] {
  const found = [...text.matchAll(new RegExp(pattern, 'gm'))].map(([whole, first = whole]) => normalise(first).trim());
  return [...new Set(found)].sort();
}

/** Without a reading, the value is all that the look showed. */
export function readValue(reading: Reading | undefined, { rc, output }: Sight): Value {
  if (!reading) return `[${rc}] ${normalise(output).trimEnd()}`;
  if ('status' in reading) return rc;
  if ('has' in reading) return new RegExp(reading.has, 'm').test(output);
  if ('match' in reading) return matches(reading.match, output).join('\n');

  const number = new RegExp(reading.number, 'm').exec(output)?.[1];
  return number === undefined ? 'none' : Number(number);
}

export function isEqual(reading: Reading | undefined, real: Value, simulated: Value): boolean {
  const isMeasured = reading && 'within' in reading && typeof real === 'number' && typeof simulated === 'number';
  return isMeasured ? Math.abs(real - simulated) <= reading.within : real === simulated;
}
