import {
  type CelInput,
  CelScalar,
  type CelValue,
  celEnv,
  celFunc,
  isCelError,
  isCelList,
  isCelMap,
  parse,
  plan,
} from '@bufbuild/cel';
import { checkPassword } from '../../machine/accounts';
import { isSynchronized } from '../../machine/daemons';
import { readFileIfThere } from '../../machine/files';
import { resolveHost } from '../../network/resolve';
import type { World } from '../../world/world';
import { selectPaths } from '../../xml/xpath';
import { lvmFacts } from '../facts/lvm';
import { mayLease } from '../facts/network';
import type { LabView } from '../facts/view';
import { EXPRESSIONS, unknown } from '../format/mistakes';
import { MistakeError } from '../format/problem';
import { nearest } from '../format/reading/nearest';
import { meter, metered, meterFunction } from './meter';
import { ANY, allOf, chainOf, type Expression, freeNames, isDeeper, literalOf } from './names';

/** A predicate that can't be parsed or evaluated: the lab's author made a mistake. */
export class PredicateError extends MistakeError {}

/** It is more work than a lab may ask for. */
export class HeavyError extends PredicateError {}

/** A compiled condition over a world. */
export type Predicate = (view: LabView, world: World) => boolean;

/** Objects as maps, whole numbers as CEL integers: what the evaluator takes. */
function celInput(value: unknown): CelInput {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return value;
  if (typeof value === 'number') return Number.isInteger(value) ? BigInt(value) : value;
  if (Array.isArray(value)) return value.map(celInput);
  if (typeof value === 'object') {
    return new Map(
      Object.entries(value)
        .filter(([, entry]) => entry !== undefined)
        .map(([key, entry]) => [key, celInput(entry)]),
    );
  }
  throw new TypeError(`a ${typeof value} has no place in a view`);
}

const inputs = new WeakMap<LabView, Record<string, CelInput>>();

function bindings(view: LabView): Record<string, CelInput> {
  let bound = inputs.get(view);
  if (!bound) {
    bound = Object.fromEntries(Object.entries(view).map(([name, value]) => [name, celInput(value)]));
    inputs.set(view, bound);
  }
  return bound;
}

/** What expressions may begin with. */
const VIEW: Readonly<Record<keyof LabView, true>> = { now: true, idle: true, machines: true, networks: true };

/** The functions that expressions have besides CEL's own. They look at the world that `present` gives. */
function functions(present: () => World | null) {
  const { STRING, BOOL } = CelScalar;
  return [
    celFunc('password', [STRING, STRING, STRING], BOOL, (machine, user, text) => {
      const target = present()?.machines[machine];
      return target !== undefined && checkPassword(target, user, text);
    }),
    celFunc('file', [STRING, STRING], STRING, (machine, path) => {
      const target = present()?.machines[machine];
      return (target && readFileIfThere(target, path)) ?? '';
    }),
    celFunc('lvm', [STRING], CelScalar.DYN, (name) => {
      const world = present();
      const machine = world?.machines[name];
      return world && machine ? celInput(lvmFacts({ world, machine })) : null;
    }),
    celFunc(
      'resolves',
      [STRING, STRING, STRING],
      BOOL,
      (machine, name, address) => resolveHost(present() as World, machine, name)[0] === address,
    ),
    celFunc('mayLease', [STRING, STRING], BOOL, (network, address) => mayLease(present()?.networks[network], address)),
    celFunc('synchronized', [STRING], BOOL, (machine) => {
      const target = present()?.machines[machine];
      return target !== undefined && isSynchronized(present() as World, target);
    }),
    celFunc('cib', [STRING, STRING], BOOL, (machine, path) => {
      const cib = present()?.machines[machine]?.pacemaker?.cib;
      return cib != null && selectPaths(cib, path).length > 0;
    }),
  ];
}

/** How the functions above are called; docs/labs.md says what each tells. */
export const FUNCTIONS: Readonly<Record<string, string>> = {
  password: 'password(machine, user, text)',
  file: 'file(machine, path)',
  lvm: 'lvm(machine)',
  resolves: 'resolves(machine, name, address)',
  mayLease: 'mayLease(network, address)',
  synchronized: 'synchronized(machine)',
  cib: 'cib(machine, xpath)',
};

/** The world of the evaluation under way, for the functions; evaluation is synchronous. */
let evaluated: World | null = null;
const environment = celEnv({ funcs: [...functions(() => evaluated), meterFunction] });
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
  /** The facts that it asks for, such as machines, node1, hostname. */
  readonly chains: readonly (readonly string[])[];
  /** Throws PredicateError. */
  evaluate(view: LabView, world: World): CelValue;
}

/** Throws PredicateError. */
export function compileFormula(source: string): Formula {
  const expression = parsed(source);
  if (isDeeper(expression, DEPTH_MAX)) throw new HeavyError(EXPRESSIONS.heavy());
  const stranger = freeNames(expression).find((name) => !Object.hasOwn(VIEW, name));
  if (stranger !== undefined) {
    const isMisspelt = nearest(stranger, Object.keys(VIEW)) !== undefined && !stranger.startsWith('node');
    throw new PredicateError(isMisspelt ? unknown('fact', stranger, Object.keys(VIEW)) : EXPRESSIONS.name(stranger));
  }
  const chains = allOf(expression).map((part) => {
    const call = part.exprKind.case === 'callExpr' ? part.exprKind.value : null;
    if (!call || !/^[a-z]/i.test(call.function)) return chainOf(part);
    if (!CALLABLE.includes(call.function)) throw new PredicateError(unknown('function', call.function, CALLABLE));
    const signature = FUNCTIONS[call.function];
    if (signature && signature.split(',').length !== call.args.length)
      throw new PredicateError(EXPRESSIONS.call(signature));
    return signature?.includes('(machine') ? ['machines', literalOf(call.args[0])] : [ANY];
  });
  meter(expression, [...Object.keys(FUNCTIONS), 'matches']);
  const run = plan(environment, expression);
  return {
    source,
    chains: chains.filter(([first]) => first !== ANY),
    evaluate(view, world) {
      evaluated = world;
      const result = metered(() => run(bindings(view)));
      if (result === undefined) throw new HeavyError(EXPRESSIONS.heavy());
      if (isCelError(result)) throw new PredicateError(EXPRESSIONS.failed(source, result.message));
      return result;
    },
  };
}

function parsed(source: string): Expression {
  try {
    return parse(source).expr as Expression;
  } catch (error) {
    if (error instanceof RangeError) throw new HeavyError(EXPRESSIONS.heavy());
    // The library keeps the class of its errors to itself; they say where in the text they arose.
    if (!(error instanceof Error) || !('location' in error)) throw error;
    throw new PredicateError(EXPRESSIONS.syntax(source, error.message.replace(/^<input>:| but expecting .*/gs, '')));
  }
}

/** What a formula gives, as plain data. */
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

/** Whether a predicate is true; what speaks of something that isn't there (yet) isn't. */
export function holds(predicate: Predicate, view: LabView, world: World): boolean {
  try {
    return predicate(view, world);
  } catch (error) {
    if (!(error instanceof PredicateError)) throw error;
    return false;
  }
}
