import { machineRunning, spareMachine } from '../../analysis/facts/selected-resources';
import { SCRIPTS } from '../../simulation/scripts/mistakes';
import { MistakeError } from '../../text/mistake';
import type { World } from '../../world/world';
import { selectorName } from '../format/selector-name';

/** `runs(RESOURCE)` or `spare(RESOURCE)`, where a machine's name is expected. */
const REFERENCE = /^(runs|spare)\((.+)\)/;

export const isReference = (name: string): boolean => REFERENCE.test(name);

/** The resource of the first reference in some actions. */
export function referredResource(value: unknown): string | undefined {
  if (typeof value === 'string') return REFERENCE.exec(value)?.[2];
  return Object.values(value ?? {}).flatMap((inner) => referredResource(inner) ?? [])[0];
}

/** Replaces the references in an action or a probe by the machines that they stand for now. Throws MistakeError. */
export function withMachines<Value>(value: Value, world: World): Value {
  if (Array.isArray(value)) return value.map((entry) => withMachines(entry, world)) as Value;
  if (typeof value === 'string') {
    return value.replace(REFERENCE, (_reference, kind: string, selector: string) => {
      const machine = (kind === 'runs' ? machineRunning : spareMachine)(world, selector);
      if (machine === undefined) throw new MistakeError(SCRIPTS.noMachineFor(`${kind}(${selectorName(selector)})`));
      return machine;
    }) as Value;
  }
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, withMachines(inner, world)])) as Value;
}
