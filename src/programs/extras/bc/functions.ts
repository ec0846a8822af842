import { add, compare, type Decimal, divide, multiply, negate, ONE, rescale, ZERO } from './decimal';

/** The functions of `bc -l`, by series, with digits to spare. */
const SPARE = 8;

const whole = (value: number): Decimal => ({ units: BigInt(value), scale: 0 });

/** Sums terms until they are too small to count. */
function series(
  first: Decimal,
  next: (term: Decimal, step: number) => Decimal,
  part: (term: Decimal, step: number) => Decimal,
): Decimal {
  let sum = part(first, 0);
  let term = first;
  for (let step = 1; ; step++) {
    term = next(term, step);
    if (term.units === 0n) return sum;
    sum = add(sum, part(term, step));
  }
}

function arctangent(x: Decimal, digits: number): Decimal {
  if (x.units < 0n) return negate(arctangent(negate(x), digits));
  // Small arguments need few terms: a(x) = a(c) + a((x - c) / (1 + x c)).
  const part = { units: 2n, scale: 1 };
  if (compare(x, part) > 0) {
    const rest = divide(add(x, negate(part)), add(ONE, multiply(x, part, digits)), digits);
    return add(arctangent(part, digits), arctangent(rest, digits));
  }
  const square = negate(multiply(x, x, digits));
  return series(
    rescale(x, digits),
    (term) => multiply(term, square, digits),
    (term, step) => divide(term, whole(2 * step + 1), digits),
  );
}

function exponential(x: Decimal, digits: number): Decimal {
  if (x.units < 0n) return divide(ONE, exponential(negate(x), digits), digits);
  if (compare(x, ONE) > 0) {
    const half = exponential(divide(x, whole(2), digits), digits + SPARE);
    return rescale(multiply(half, half, digits + SPARE), digits);
  }
  return series(
    rescale(ONE, digits),
    (term, step) => divide(multiply(term, x, digits), whole(step), digits),
    (term) => term,
  );
}

function logarithm(x: Decimal, digits: number): Decimal {
  if (compare(x, whole(2)) >= 0)
    return add(logarithm(divide(x, whole(2), digits + SPARE), digits), logarithmOf2(digits));
  if (compare(x, { units: 5n, scale: 1 }) < 0)
    return add(logarithm(multiply(x, whole(2), digits), digits), negate(logarithmOf2(digits)));
  const ratio = divide(add(x, negate(ONE)), add(x, ONE), digits);
  const square = multiply(ratio, ratio, digits);
  const half = series(
    ratio,
    (term) => multiply(term, square, digits),
    (term, step) => divide(term, whole(2 * step + 1), digits),
  );
  return add(half, half);
}

function logarithmOf2(digits: number): Decimal {
  const third = divide(ONE, whole(3), digits);
  const ninth = divide(ONE, whole(9), digits);
  const half = series(
    third,
    (term) => multiply(term, ninth, digits),
    (term, step) => divide(term, whole(2 * step + 1), digits),
  );
  return add(half, half);
}

function sine(x: Decimal, digits: number): Decimal {
  const quarter = arctangent(ONE, digits);
  const turn = multiply(quarter, whole(8), digits);
  const turns = rescale(divide(x, turn, 0), 0);
  const angle = add(x, negate(multiply(turn, turns, digits)));
  const square = negate(multiply(angle, angle, digits));
  return series(
    rescale(angle, digits),
    (term, step) => divide(multiply(term, square, digits), whole(2 * step * (2 * step + 1)), digits),
    (term) => term,
  );
}

/** Functions by their letter. Digits behind `scale` are cut off. */
export const mathLibrary: Readonly<Record<string, (x: Decimal, scale: number) => Decimal>> = {
  a: (x, scale) => rescale(arctangent(x, scale + SPARE), scale),
  c: (x, scale) => {
    const digits = scale + SPARE;
    return rescale(sine(add(x, multiply(arctangent(ONE, digits), whole(2), digits)), digits), scale);
  },
  e: (x, scale) => rescale(exponential(x, scale + SPARE), scale),
  l: (x, scale) =>
    x.units <= 0n
      ? rescale(divide(add(ONE, negate(raiseTen(scale))), ONE, scale), scale)
      : rescale(logarithm(x, scale + SPARE), scale),
  s: (x, scale) => (x.units === 0n ? ZERO : rescale(sine(x, scale + SPARE), scale)),
};

/** What l(x) gives where there is no logarithm: minus nearly infinite. */
function raiseTen(scale: number): Decimal {
  return { units: 10n ** BigInt(scale), scale: 0 };
}
