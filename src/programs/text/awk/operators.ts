import { holding } from '../../../shell/memory';
import { AwkFatalError } from './files';
import { compare, toNumber, toText, type Value } from './value';

/** Concatenation, comparison or arithmetic. `format` is CONVFMT. */
export function operate(operator: string, a: Value, b: Value, format: string): Value {
  switch (operator) {
    case ' ':
      return joined(toText(a, format), toText(b, format));
    case '<':
      return compare(a, b, format) < 0 ? 1 : 0;
    case '<=':
      return compare(a, b, format) <= 0 ? 1 : 0;
    case '>':
      return compare(a, b, format) > 0 ? 1 : 0;
    case '>=':
      return compare(a, b, format) >= 0 ? 1 : 0;
    case '==':
      return compare(a, b, format) === 0 ? 1 : 0;
    case '!=':
      return compare(a, b, format) !== 0 ? 1 : 0;
    default:
      return calculate(operator, toNumber(a), toNumber(b));
  }
}

export function calculate(operator: string, a: number, b: number): number {
  switch (operator) {
    case '+':
      return a + b;
    case '-':
      return a - b;
    case '*':
      return a * b;
    case '/':
      if (b === 0) throw new AwkFatalError('division by zero attempted');
      return a / b;
    case '%':
      if (b === 0) throw new AwkFatalError("division by zero attempted in `%'");
      return a % b;
    default:
      return a ** b;
  }
}

/** Throws OutOfMemoryError for a text that doubles without end. */
function joined(a: string, b: string): string {
  holding(a.length + b.length);
  return a + b;
}
