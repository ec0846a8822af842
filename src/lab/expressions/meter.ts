import { CelScalar, type CelValue, celFunc, isCelList, isCelMap, parse } from '@bufbuild/cel';
import { allOf, type Expression, partsOf } from './names';

/**
 * CEL always ends, but loops within loops, and values that double, can take years. The library counts nothing, so calls that do are
 * put into each expression. Work is counted and not time: every computer gives the same verdict.
 */

/** About one for each part that is evaluated and each value that is built. */
const WORK_MAX = 500_000;
/** What a function costs that searches a text or the world. */
const SEARCH = 200;

let left = WORK_MAX;

function spend(work: number): void {
  left -= work;
  if (left < 0) throw new RangeError('too much work');
}

function weigh(value: CelValue): void {
  spend(typeof value === 'string' || value instanceof Uint8Array ? 1 + (value.length >> 6) : 1);
  if (isCelList(value) || isCelMap(value)) for (const entry of value.values()) weigh(entry);
}

export const meterFunction = celFunc('_metered', [CelScalar.INT, CelScalar.DYN], CelScalar.DYN, (work, value) => {
  spend(Math.abs(Number(work)));
  weigh(value);
  return value;
});

function charge(expression: Expression, work: number): void {
  const call = parse(`_metered(${work}, 0)`).expr as Expression;
  (partsOf(call)[1] as Expression).exprKind = expression.exprKind;
  expression.exprKind = call.exprKind;
}

/** Changes an expression so that it counts its work. `searches`: the names of the dear functions. */
export function meter(expression: Expression, searches: readonly string[]): void {
  for (const part of allOf(expression)) {
    const kind = part.exprKind;
    if (kind.case === 'comprehensionExpr') {
      charge(kind.value.loopCondition as Expression, allOf(part).length);
    } else if (kind.case === 'callExpr') {
      if (searches.includes(kind.value.function)) charge(part, SEARCH);
      else if (kind.value.function === '_+_') charge(part, 0);
    } else if (kind.case === 'listExpr' || kind.case === 'structExpr') {
      if (partsOf(part).some(({ exprKind }) => exprKind.case !== 'constExpr')) charge(part, 0);
    }
  }
}

/** Undefined when it was too much work, even where `||` has swallowed the error. */
export function metered<R>(evaluate: () => R): R | undefined {
  left = WORK_MAX;
  const result = evaluate();
  return left < 0 ? undefined : result;
}
