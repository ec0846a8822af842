import type { parse } from '@bufbuild/cel';

export type Expression = NonNullable<ReturnType<typeof parse>['expr']>;

/** The expressions that one is made of. */
export function partsOf({ exprKind: kind }: Expression): Expression[] {
  const there = (...parts: (Expression | undefined)[]) => parts.filter((part) => part !== undefined);
  switch (kind.case) {
    case 'selectExpr':
      return there(kind.value.operand);
    case 'callExpr':
      return there(kind.value.target, ...kind.value.args);
    case 'listExpr':
      return kind.value.elements;
    case 'structExpr':
      return kind.value.entries.flatMap(({ keyKind, value }) =>
        there(keyKind.case === 'mapKey' ? keyKind.value : undefined, value),
      );
    case 'comprehensionExpr': {
      const { iterRange, accuInit, loopCondition, loopStep, result } = kind.value;
      return there(iterRange, accuInit, loopCondition, loopStep, result);
    }
    default:
      return [];
  }
}

/** An expression and all within it. */
export const allOf = (expression: Expression): Expression[] => [expression, ...partsOf(expression).flatMap(allOf)];

export const isDeeper = (expression: Expression, than: number): boolean =>
  than === 0 || partsOf(expression).some((part) => isDeeper(part, than - 1));

/** Names that an expression speaks of without having bound them itself, as `all(name, …)` does. */
export function freeNames(expression: Expression, bound: readonly string[] = []): string[] {
  const kind = expression.exprKind;
  if (kind.case === 'identExpr') return bound.includes(kind.value.name) ? [] : [kind.value.name];
  const loop = kind.case === 'comprehensionExpr' ? kind.value : null;
  return partsOf(expression).flatMap((part) =>
    freeNames(part, loop && part !== loop.iterRange ? [...bound, loop.iterVar, loop.iterVar2, loop.accuVar] : bound),
  );
}

/** Stands in a chain for a name that is computed. */
export const ANY = '*';

export function literalOf(expression: Expression | undefined): string {
  const constant = expression?.exprKind.case === 'constExpr' ? expression.exprKind.value.constantKind : null;
  return constant?.case === 'stringValue' ? constant.value : ANY;
}

/** `machines[name].cluster.dc` as machines, *, cluster, dc. */
export function chainOf(expression: Expression | undefined): string[] {
  const kind = expression?.exprKind;
  if (kind?.case === 'identExpr') return [kind.value.name];
  if (kind?.case === 'selectExpr' && !kind.value.testOnly) return [...chainOf(kind.value.operand), kind.value.field];
  if (kind?.case !== 'callExpr' || kind.value.function !== '_[_]') return [ANY];
  return [...chainOf(kind.value.args[0]), literalOf(kind.value.args[1])];
}
