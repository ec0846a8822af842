import { bitsOf, holdingBits, holdingItems } from '../../../shell/memory';
import { raise, typeOf } from './classes';
import type { Slice, Value } from './values';

export const isNumber = (value: Value): value is boolean | bigint | number =>
  typeof value === 'bigint' || typeof value === 'number' || typeof value === 'boolean';
const asWhole = (value: boolean | bigint): bigint => (typeof value === 'boolean' ? BigInt(value) : value);

/** Which places a slice means. */
export function placesOf({ from, to, step }: Slice, length: number): number[] {
  const by = step === null ? 1 : Number(step);
  if (by === 0) raise('ValueError', 'slice step cannot be zero');
  const at = (value: Value, otherwise: number) => {
    if (value === null) return otherwise;
    const place = Number(value) < 0 ? Number(value) + length : Number(value);
    return by > 0 ? Math.max(0, Math.min(length, place)) : Math.max(-1, Math.min(length - 1, place));
  };
  const [start, end] = [at(from, by > 0 ? 0 : length - 1), at(to, by > 0 ? length : -1)];
  // A place is a small number, a quarter of what other entries take.
  holdingItems((end - start) / by / 4);
  const places: number[] = [];
  for (let place = start; by > 0 ? place < end : place > end; place += by) places.push(place);
  return places;
}

/** Arithmetic with numbers of any kind. */
export function calculate(operator: string, a: boolean | bigint | number, b: boolean | bigint | number): Value {
  if (typeof a !== 'number' && typeof b !== 'number') {
    if (typeof a === 'boolean' && typeof b === 'boolean' && /[&|^]/.test(operator)) {
      return operator === '&' ? a && b : operator === '|' ? a || b : a !== b;
    }
    const [x, y] = [asWhole(a), asWhole(b)];
    switch (operator) {
      case '+':
        return x + y;
      case '-':
        return x - y;
      case '*':
        holdingBits(bitsOf(x) + bitsOf(y));
        return x * y;
      case '&':
        return x & y;
      case '|':
        return x | y;
      case '^':
        return x ^ y;
      case '<<':
        holdingBits(bitsOf(x) + Number(y));
        return x << y;
      case '>>':
        return x >> y;
      case '**':
        holdingBits(bitsOf(x) * Number(y));
        return y >= 0n ? x ** y : Number(x) ** Number(y);
      case '//':
      case '%': {
        if (y === 0n) raise('ZeroDivisionError', 'integer division or modulo by zero');
        const rest = ((x % y) + y) % y;
        return operator === '%' ? rest : (x - rest) / y;
      }
    }
  }
  const [x, y] = [Number(a), Number(b)];
  switch (operator) {
    case '+':
      return x + y;
    case '-':
      return x - y;
    case '*':
      return x * y;
    case '**':
      return x ** y;
    case '/':
      if (y === 0)
        raise(
          'ZeroDivisionError',
          typeof a === 'number' || typeof b === 'number' ? 'float division by zero' : 'division by zero',
        );
      return x / y;
    case '//':
      if (y === 0) raise('ZeroDivisionError', 'float divmod()');
      return Math.floor(x / y);
    case '%':
      if (y === 0) raise('ZeroDivisionError', 'float modulo');
      return x - Math.floor(x / y) * y;
  }
  return raise('TypeError', `unsupported operand type(s) for ${operator}: '${typeOf(a).name}' and '${typeOf(b).name}'`);
}
