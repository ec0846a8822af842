import { type CelInput, CelScalar, celEnv, celFunc, isCelError, parse, plan } from '@bufbuild/cel';
import { checkPassword } from '../machine/accounts';
import { isSynchronized } from '../machine/daemons';
import { readFileIfThere } from '../machine/files';
import { resolveHost } from '../network/resolve';
import type { World } from '../world/world';
import { selectPaths } from '../xml/xpath';
import { lvmFacts } from './lvm-facts';
import { freeNames } from './names';
import { mayLease } from './network-facts';
import type { LabView } from './view';

/** A predicate that can't be parsed or evaluated: the lab's author made a mistake. */
export class PredicateError extends Error {}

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
  throw new PredicateError(`a ${typeof value} has no place in a view`);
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

/**
 * Compiles a CEL expression over the view's fields. Besides CEL's own functions there are `password(machine, user, text)`:
 * whether that user's password is this text; `file(machine, path)`: a file's text, empty when there is none;
 * `lvm(machine)`: the volume groups that it finds (lvm-facts.ts);
 * `resolves(machine, name, address)`; `mayLease(network, address)`; `synchronized(machine)`: whether its clock follows a server; and
 * `cib(machine, xpath)`: whether anything in that machine's CIB fits. Throws PredicateError.
 */
export function compilePredicate(source: string): Predicate {
  // The functions need the world of the evaluation under way; evaluation is synchronous.
  let world: World | null = null;
  let evaluate: ReturnType<typeof plan>;
  let parsed: ReturnType<typeof parse>;
  try {
    parsed = parse(source);
    evaluate = plan(celEnv({ funcs: functions(() => world) }), parsed);
  } catch (error) {
    // The library keeps the class of its errors to itself; they say where in the text they arose.
    if (!(error instanceof Error) || !('location' in error)) throw error;
    const compares = /[^=!<>]=[^=]/.test(source) ? ' (two values are compared with ==)' : '';
    throw new PredicateError(`${source}: ${error.message}${compares}`);
  }
  const unknown = freeNames(parsed.expr).find((name) => !Object.hasOwn(VIEW, name));
  if (unknown !== undefined) {
    throw new PredicateError(`${source}: nothing is called ${unknown}; a machine of that name is machines.${unknown}`);
  }
  return (view, present) => {
    world = present;
    const result = evaluate(bindings(view));
    if (isCelError(result)) throw new PredicateError(`${source}: ${result.message}`);
    if (typeof result !== 'boolean') throw new PredicateError(`${source}: gives ${typeof result}, not true or false`);
    return result;
  };
}

/** Whether a predicate is true; what speaks of something that isn't there (yet) isn't. */
export function holds(predicate: Predicate, view: LabView, world: World): boolean {
  try {
    return predicate(view, world);
  } catch (error) {
    if (!(error instanceof PredicateError)) throw error;
    return false;
  }
}
