import { CelScalar, type CelValue, celFunc, isCelList, isCelMap, parse } from '@bufbuild/cel';
import { childrenOf, type Expression, nodesOf } from './syntax-tree';

/**
 * CEL always terminates, but nested loops and doubling values can take years. The library has no cost limit, so
 * counting calls are inserted into each expression. Work is counted, not timed, so every computer gives the same
 * verdict.
 */

/** The work limit of one evaluation: roughly one unit per node evaluated and per value built. */
export const WORK_MAX = 500_000;
/** The cost of a function that searches a string or the world. */
const SEARCH_COST = 200;

let remaining = WORK_MAX;

function spend(work: number): void {
  remaining -= work;
  if (remaining < 0) throw new RangeError('too much work');
}

function spendOnValue(value: CelValue): void {
  spend(typeof value === 'string' || value instanceof Uint8Array ? 1 + (value.length >> 6) : 1);
  if (isCelList(value) || isCelMap(value)) for (const entry of value.values()) spendOnValue(entry);
}

export const meterFunction = celFunc('_metered', [CelScalar.INT, CelScalar.DYN], CelScalar.DYN, (work, value) => {
  spend(Math.abs(Number(work)));
  spendOnValue(value);
  return value;
});

function charge(expression: Expression, work: number): void {
  const call = parse(`_metered(${work}, 0)`).expr as Expression;
  (childrenOf(call)[1] as Expression).exprKind = expression.exprKind;
  expression.exprKind = call.exprKind;
}

/** Instruments an expression in place to count its work. `searches` names the expensive functions. */
export function meter(expression: Expression, searches: readonly string[]): void {
  for (const part of nodesOf(expression)) {
    const kind = part.exprKind;
    if (kind.case === 'comprehensionExpr') {
      charge(kind.value.loopCondition as Expression, nodesOf(part).length);
    } else if (kind.case === 'callExpr') {
      if (searches.includes(kind.value.function)) charge(part, SEARCH_COST);
      else if (kind.value.function === '_+_') charge(part, 0);
    } else if (kind.case === 'listExpr' || kind.case === 'structExpr') {
      if (childrenOf(part).some(({ exprKind }) => exprKind.case !== 'constExpr')) charge(part, 0);
    }
  }
}

/** Returns undefined if the limit was exceeded, even if `||` swallowed the error. */
export function metered<R>(evaluate: () => R): R | undefined {
  remaining = WORK_MAX;
  const result = evaluate();
  return remaining < 0 ? undefined : result;
}
