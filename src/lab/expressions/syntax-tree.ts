import type { parse } from '@bufbuild/cel';

export type Expression = NonNullable<ReturnType<typeof parse>['expr']>;

/** The direct children of a syntax tree node. */
export function childrenOf({ exprKind: kind }: Expression): Expression[] {
  const defined = (...parts: (Expression | undefined)[]) => parts.filter((part) => part !== undefined);
  switch (kind.case) {
    case 'selectExpr':
      return defined(kind.value.operand);
    case 'callExpr':
      return defined(kind.value.target, ...kind.value.args);
    case 'listExpr':
      return kind.value.elements;
    case 'structExpr':
      return kind.value.entries.flatMap(({ keyKind, value }) =>
        defined(keyKind.case === 'mapKey' ? keyKind.value : undefined, value),
      );
    case 'comprehensionExpr': {
      const { iterRange, accuInit, loopCondition, loopStep, result } = kind.value;
      return defined(iterRange, accuInit, loopCondition, loopStep, result);
    }
    default:
      return [];
  }
}

/** A node and all its descendants. */
export const nodesOf = (expression: Expression): Expression[] => [
  expression,
  ...childrenOf(expression).flatMap(nodesOf),
];

export const isDeeperThan = (expression: Expression, depth: number): boolean =>
  depth === 0 || childrenOf(expression).some((part) => isDeeperThan(part, depth - 1));

/** The identifiers in an expression that no macro such as `all(name, …)` binds. */
export function freeNames(expression: Expression, bound: readonly string[] = []): string[] {
  const kind = expression.exprKind;
  if (kind.case === 'identExpr') return bound.includes(kind.value.name) ? [] : [kind.value.name];
  const loop = kind.case === 'comprehensionExpr' ? kind.value : null;
  return childrenOf(expression).flatMap((part) =>
    freeNames(part, loop && part !== loop.iterRange ? [...bound, loop.iterVar, loop.iterVar2, loop.accuVar] : bound),
  );
}

/** Placeholder for a computed key in a field path. */
export const ANY = '*';

export function literalOf(expression: Expression | undefined): string {
  const constant = expression?.exprKind.case === 'constExpr' ? expression.exprKind.value.constantKind : null;
  return constant?.case === 'stringValue' ? constant.value : ANY;
}

/** The field path of an expression: `machines[name].cluster.dc` gives machines, *, cluster, dc. */
export function fieldPathOf(expression: Expression | undefined): string[] {
  const kind = expression?.exprKind;
  if (kind?.case === 'identExpr') return [kind.value.name];
  if (kind?.case === 'selectExpr' && !kind.value.testOnly)
    return [...fieldPathOf(kind.value.operand), kind.value.field];
  if (kind?.case !== 'callExpr' || kind.value.function !== '_[_]') return [ANY];
  return [...fieldPathOf(kind.value.args[0]), literalOf(kind.value.args[1])];
}
