import { type CelInput, type CelValue, celEnv, isCelError, isCelList, isCelMap, parse, plan } from '@bufbuild/cel';
import { unitFacts } from '../../analysis/facts/units';
import type { WorldFacts } from '../../analysis/facts/world-facts';
import { recover } from '../../kernel/expected-errors';
import { memoize } from '../../kernel/memoize';
import { entryOf } from '../../kernel/records';
import { MistakeError } from '../../text/mistake';
import { nearest } from '../../text/nearest';
import type { World } from '../../world/world';
import { EXPRESSIONS, unknown } from '../format/mistakes';
import { mixedArithmetic } from './arithmetic';
import { celInput } from './cel-input';
import { FUNCTIONS, functions } from './functions';
import { machinesInput } from './machines-input';
import { meter, metered, meterFunction } from './meter';
import { ANY, type Expression, fieldPathOf, freeNames, isDeeperThan, literalOf, nodesOf } from './syntax-tree';

/** An expression in a lab can't be parsed or evaluated. */
export class PredicateError extends MistakeError {}

/** An expression exceeds the depth or work limit. */
export class ExpressionLimitError extends PredicateError {}

/** A compiled condition over a world. */
export type Predicate = (view: WorldFacts, world: World) => boolean;

/** Only the named facts, because an exam evaluates its `always` after every event and the others may not be needed. */
function bindings(view: WorldFacts, names: readonly string[]): Record<string, CelInput> {
  const inputOf = (name: keyof WorldFacts) =>
    name === 'machines' ? machinesInput(view.machines) : celInput(view[name]);
  return Object.fromEntries(names.map((name) => [name, inputOf(name as keyof WorldFacts)]));
}

type CelMap = Map<string, CelInput>;

/** The facts hold only the most common units. This adds the others that an expression names. */
function withUnits(bound: Record<string, CelInput>, world: World, names: readonly string[]): Record<string, CelInput> {
  if (names.length === 0 || !bound.machines) return bound;
  const machines = Object.values(world.machines).map((machine): [string, CelInput] => {
    const facts = new Map((bound.machines as CelMap).get(machine.name) as CelMap);
    const units = new Map(facts.get('units') as CelMap);
    for (const name of names) if (!units.has(name)) units.set(name, celInput(unitFacts(machine, name)));
    return [machine.name, facts.set('units', units)];
  });
  return { ...bound, machines: new Map(machines) };
}

/** The top-level variables of an expression. */
const VIEW: Readonly<Record<keyof WorldFacts, true>> = {
  now: true,
  idle: true,
  enforcesLabels: true,
  machines: true,
  networks: true,
};

/** The world that the functions read. A module variable is safe because evaluation is synchronous. */
let currentWorld: World | null = null;
const environment = celEnv({ funcs: [...functions(() => currentWorld), ...mixedArithmetic, meterFunction] });
const CALLABLE = [
  ...new Set([...environment.funcs].map(({ name }) => name)),
  'all',
  'exists',
  'exists_one',
  'filter',
  'map',
  'has',
].filter((name) => /^[a-z]/.test(name));

const DEPTH_MAX = 100;

/** A compiled CEL expression over the view's fields. */
export interface Formula {
  readonly source: string;
  /** The field paths that it reads, such as machines, node1, hostname. */
  readonly chains: readonly (readonly string[])[];
  /** Throws PredicateError. */
  evaluate(view: WorldFacts, world: World): CelValue;
}

/** Throws PredicateError. Remembered, because a lab is read again for each student. */
export const compileFormula = memoize(compile, 500);

function compile(source: string): Formula {
  const expression = parseExpression(source);
  if (isDeeperThan(expression, DEPTH_MAX)) throw new ExpressionLimitError(EXPRESSIONS.heavy());
  const names = freeNames(expression);
  const unknownName = names.find((name) => !Object.hasOwn(VIEW, name));
  if (unknownName !== undefined) {
    const isMisspelt = nearest(unknownName, Object.keys(VIEW)) !== undefined && !unknownName.startsWith('node');
    throw new PredicateError(
      isMisspelt ? unknown('fact', unknownName, Object.keys(VIEW)) : EXPRESSIONS.name(unknownName),
    );
  }
  const chains = nodesOf(expression).map((part) => {
    const call = part.exprKind.case === 'callExpr' ? part.exprKind.value : null;
    if (!call || !/^[a-z]/i.test(call.function)) return fieldPathOf(part);
    if (!CALLABLE.includes(call.function)) throw new PredicateError(unknown('function', call.function, CALLABLE));
    const signature = entryOf(FUNCTIONS, call.function);
    if (signature && signature.split(',').length !== call.args.length)
      throw new PredicateError(EXPRESSIONS.call(signature));
    return signature?.includes('(machine') ? ['machines', literalOf(call.args[0])] : [ANY];
  });
  const units = chains.flatMap(([first, , field, name = ANY]) =>
    first === 'machines' && field === 'units' && name !== ANY ? name : [],
  );
  meter(expression, [...Object.keys(FUNCTIONS), 'matches']);
  const run = plan(environment, expression);
  return {
    source,
    chains: chains.filter(([first]) => first !== ANY),
    evaluate(view, world) {
      currentWorld = world;
      const result = metered(() => run(withUnits(bindings(view, names), world, units)));
      if (result === undefined) throw new ExpressionLimitError(EXPRESSIONS.heavy());
      if (isCelError(result)) throw new PredicateError(EXPRESSIONS.failed(source, result.message));
      return result;
    },
  };
}

function parseExpression(source: string): Expression {
  try {
    return parse(source).expr as Expression;
  } catch (error) {
    if (error instanceof RangeError) throw new ExpressionLimitError(EXPRESSIONS.heavy());
    // The library doesn't export its error class, so its errors are recognized by their `location`.
    if (!(error instanceof Error) || !('location' in error)) throw error;
    throw new PredicateError(EXPRESSIONS.syntax(source, error.message.replace(/^<input>:| but expecting .*/gs, '')));
  }
}

/** Converts a CEL value to plain data. */
export function plainValue(value: CelValue): unknown {
  if (isCelList(value)) return [...value].map(plainValue);
  if (isCelMap(value)) return Object.fromEntries([...value].map(([key, entry]) => [String(key), plainValue(entry)]));
  if (typeof value === 'bigint') return Number(value);
  return typeof value === 'object' && value !== null ? String(value) : value;
}

export function conditionOf(formula: Formula): Predicate {
  return (view, world) => {
    const result = formula.evaluate(view, world);
    if (typeof result !== 'boolean') throw new PredicateError(EXPRESSIONS.notCondition(formula.source));
    return result;
  };
}

/** Throws PredicateError. */
export const compilePredicate = (source: string): Predicate => conditionOf(compileFormula(source));

/**
 * Evaluates a predicate. An evaluation error, such as a reference to something that doesn't exist yet, counts as false.
 */
export function holds(predicate: Predicate, view: WorldFacts, world: World): boolean {
  return recover(PredicateError, false, () => predicate(view, world));
}
