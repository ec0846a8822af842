/** An attribute manager's value table. Node and attribute names come from users, so they may be any text. */
import { peek } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import type { TransientAttribute } from '../../world/pacemaker';
import type { Millis } from '../../world/time';
import type { PacemakerMachine } from '../peers';

/** Escapes `__proto__` with an extra underscore, as stored worlds do. Names that already look escaped get one too. */
const keyOf = (name: string) => (/^_*__proto__$/.test(name) ? `_${name}` : name);
const nameOf = (key: string) => (/^_+__proto__$/.test(key) ? key.slice(1) : key);

const rowOf = ({ pacemaker }: PacemakerMachine, node: string) => entryOf(peek(pacemaker, 'attributes'), keyOf(node));

export function knownNodes({ pacemaker }: PacemakerMachine): string[] {
  return Object.keys(peek(pacemaker, 'attributes')).map(nameOf);
}

export function attributeOf(machine: PacemakerMachine, node: string, name: string): TransientAttribute | undefined {
  return entryOf(rowOf(machine, node), keyOf(name));
}

export function attributesOf(machine: PacemakerMachine, node: string): [name: string, TransientAttribute][] {
  return Object.entries(rowOf(machine, node) ?? {}).map(([key, attribute]) => [nameOf(key), attribute]);
}

/** Stores an attribute in the table, or removes it if `attribute` is null. */
export function storeAttribute(
  machine: PacemakerMachine,
  node: string,
  name: string,
  attribute: TransientAttribute | null,
): void {
  const { [keyOf(name)]: _, ...others } = rowOf(machine, node) ?? {};
  const row = attribute ? { ...rowOf(machine, node), [keyOf(name)]: attribute } : others;
  machine.pacemaker.attributes = { ...peek(machine.pacemaker, 'attributes'), [keyOf(node)]: row };
  if (!attribute && !wasDeleted(machine, node, name))
    machine.pacemaker.deletedAttributes = [...(peek(machine.pacemaker, 'deletedAttributes') ?? []), { node, name }];
}

export function wasDeleted({ pacemaker }: PacemakerMachine, node: string, name: string): boolean {
  return peek(pacemaker, 'deletedAttributes')?.some((each) => each.node === node && each.name === name) ?? false;
}

export function dampeningOf({ pacemaker }: PacemakerMachine, name: string): Millis | undefined {
  return entryOf(peek(pacemaker, 'dampening'), keyOf(name));
}

export function storeDampening({ pacemaker }: PacemakerMachine, name: string, delay: Millis): void {
  pacemaker.dampening = { ...peek(pacemaker, 'dampening'), [keyOf(name)]: delay };
}
