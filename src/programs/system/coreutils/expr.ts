import { posixRegex, RegexError } from '../../../shell/posix-regex';
import type { Program } from '../../../shell/process';
import { ownSyntax } from '../../kit/own-syntax';
import { program } from '../../kit/program';
import { gnu } from '../../options';
import { complain, quoted, wrongCall } from './common';

/** A mistake in an expression; status 2. */
class ExprError extends Error {}

type Value = string;
const WHOLE = /^-?\d+$/;

/** expr: its arguments are the tokens. */
export const expr: Program = ownSyntax(
  {
    works: 'index length match substr',
  },
  async (process, words) => {
    if (/^--(help|version)$/.test(words.join(' '))) return program(gnu([]), async () => 0)(process);
    if (words[0] === '--') words.shift();
    if (words.length === 0) return wrongCall(process, 'missing operand', 2);
    try {
      const evaluation = new Evaluation(words);
      const value = evaluation.whole();
      await process.stdout.write(`${value}\n`);
      return value === '' || /^-?0+$/.test(value) ? 1 : 0;
    } catch (error) {
      if (!(error instanceof ExprError) && !(error instanceof RegexError)) throw error;
      return complain(process, error.message, 2);
    }
  },
);

const LEVELS: readonly (readonly string[])[] = [
  ['|'],
  ['&'],
  ['<', '<=', '=', '==', '!=', '>=', '>'],
  ['+', '-'],
  ['*', '/', '%'],
  [':'],
];

class Evaluation {
  #at = 0;
  constructor(readonly words: readonly string[]) {}

  whole(): Value {
    const value = this.#level(0);
    const left = this.words[this.#at];
    if (left !== undefined) throw new ExprError(`syntax error: unexpected argument ${quoted(left)}`);
    return value;
  }

  #level(level: number): Value {
    const operators = LEVELS[level];
    if (!operators) return this.#operand();
    let left = this.#level(level + 1);
    for (
      let operator = this.words[this.#at];
      operator !== undefined && operators.includes(operator);
      operator = this.words[this.#at]
    ) {
      this.#at++;
      left = combine(operator, left, this.#level(level + 1));
    }
    return left;
  }

  #next(): string {
    const word = this.words[this.#at];
    if (word === undefined)
      throw new ExprError(`syntax error: missing argument after ${quoted(this.words[this.#at - 1] ?? '')}`);
    this.#at++;
    return word;
  }

  #operand(): Value {
    const word = this.#next();
    if (word === '(') {
      const value = this.#level(0);
      const close = this.words[this.#at];
      if (close === undefined)
        throw new ExprError(`syntax error: expecting ')' after ${quoted(this.words[this.#at - 1] ?? '')}`);
      if (close !== ')') throw new ExprError(`syntax error: expecting ')' instead of ${quoted(close)}`);
      this.#at++;
      return value;
    }
    if (word === ')') throw new ExprError("syntax error: unexpected ')'");
    if (this.words[this.#at] === undefined && this.words.length === 1) return word;
    switch (word) {
      case '+':
        return this.#next();
      case 'length':
        return String([...this.#operand()].length);
      case 'match':
        return combine(':', this.#operand(), this.#operand());
      case 'index': {
        const text = [...this.#operand()];
        const wanted = this.#operand();
        return String(text.findIndex((character) => wanted.includes(character)) + 1);
      }
      case 'substr': {
        const text = [...this.#operand()];
        const [from, length] = [Number(this.#operand()), Number(this.#operand())];
        return from >= 1 && length > 0 ? text.slice(from - 1, from - 1 + length).join('') : '';
      }
      default:
        return word;
    }
  }
}

function combine(operator: string, left: Value, right: Value): Value {
  const isFalse = (value: Value) => value === '' || /^-?0+$/.test(value);
  switch (operator) {
    case '|':
      return isFalse(left) ? (isFalse(right) ? '0' : right) : left;
    case '&':
      return isFalse(left) || isFalse(right) ? '0' : left;
    case ':': {
      const regex = posixRegex(`^\\(${right.replace(/^\^/, '')}\\)`);
      const match = regex.exec(left);
      const hasGroup = /\\\(/.test(right);
      return hasGroup ? (match?.[2] ?? '') : String([...(match?.[0] ?? '')].length);
    }
    case '+':
    case '-':
    case '*':
    case '/':
    case '%': {
      if (!WHOLE.test(left) || !WHOLE.test(right)) throw new ExprError('non-integer argument');
      const [a, b] = [BigInt(left), BigInt(right)];
      if (b === 0n && (operator === '/' || operator === '%')) throw new ExprError('division by zero');
      const results = { '+': () => a + b, '-': () => a - b, '*': () => a * b, '/': () => a / b, '%': () => a % b };
      return results[operator]().toString();
    }
    default: {
      const numbers = WHOLE.test(left) && WHOLE.test(right);
      const [a, b] = numbers ? [BigInt(left), BigInt(right)] : [left, right];
      const order = a < b ? -1 : a > b ? 1 : 0;
      const holds =
        operator === '<'
          ? order < 0
          : operator === '<='
            ? order <= 0
            : operator === '>'
              ? order > 0
              : operator === '>='
                ? order >= 0
                : operator === '!='
                  ? order !== 0
                  : order === 0;
      return holds ? '1' : '0';
    }
  }
}
