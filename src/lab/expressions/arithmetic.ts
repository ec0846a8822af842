import { CelScalar, celFunc } from '@bufbuild/cel';

const { DOUBLE, INT } = CelScalar;

const OPERATORS: Record<string, (a: number, b: number) => number> = {
  '_+_': (a, b) => a + b,
  '_-_': (a, b) => a - b,
  '_*_': (a, b) => a * b,
  '_/_': (a, b) => a / b,
};

/** CEL doesn't mix integers with doubles, but a fact such as `now` is one or the other from moment to moment. */
export const mixedArithmetic = Object.entries(OPERATORS).flatMap(([name, apply]) => [
  celFunc(name, [INT, DOUBLE], DOUBLE, (a, b) => apply(Number(a), b)),
  celFunc(name, [DOUBLE, INT], DOUBLE, (a, b) => apply(a, Number(b))),
]);
