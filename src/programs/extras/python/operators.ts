import { holdingItems } from '../../../shell/memory';
import { raise, typeOf } from './classes';
import { Bytes, Dict, hashed, List, PySet, Tuple, type Value } from './values';

/** What operators do with texts, lists, sets and dictionaries. */
export function operateOnCollections(operator: string, a: Value, b: Value): Value {
  if (operator === '+') {
    if (typeof a === 'string' && typeof b === 'string') return a + b;
    if (a instanceof List && b instanceof List) return new List([...a.items, ...b.items]);
    if (a instanceof Tuple && b instanceof Tuple) return new Tuple([...a.items, ...b.items]);
    if (a instanceof Bytes && b instanceof Bytes) return new Bytes(a.text + b.text);
    if (typeof a === 'string') raise('TypeError', `can only concatenate str (not "${typeOf(b).name}") to str`);
    if (a instanceof List) raise('TypeError', `can only concatenate list (not "${typeOf(b).name}") to list`);
  }
  if (operator === '*') {
    const [many, count] = typeof a === 'bigint' || typeof a === 'boolean' ? [b, a] : [a, b];
    if (typeof count === 'bigint' || typeof count === 'boolean') {
      const times = Math.max(0, Number(count));
      const repeated = (items: readonly Value[]) =>
        Array.from({ length: holdingItems(times * items.length) }, (_, at) => items[at % items.length] as Value);
      if (typeof many === 'string') return many.repeat(times);
      if (many instanceof Bytes) return new Bytes(many.text.repeat(times));
      if (many instanceof List) return new List(repeated(many.items));
      if (many instanceof Tuple) return new Tuple(repeated(many.items));
    } else if (typeof many === 'string')
      raise('TypeError', `can't multiply sequence by non-int of type '${typeOf(count).name}'`);
  }
  if (a instanceof PySet && b instanceof PySet) {
    const [left, right] = [[...a.entries.values()], [...b.entries.values()]];
    const has = (set: PySet) => (item: Value) => set.entries.has(hashed(item));
    if (operator === '|') return new PySet([...left, ...right]);
    if (operator === '&') return new PySet(left.filter(has(b)));
    if (operator === '-') return new PySet(left.filter((item) => !has(b)(item)));
    if (operator === '^')
      return new PySet([...left.filter((item) => !has(b)(item)), ...right.filter((item) => !has(a)(item))]);
  }
  if (operator === '|' && a instanceof Dict && b instanceof Dict)
    return new Dict([...a.entries.values(), ...b.entries.values()]);
  const shown = operator === '**' ? '** or pow()' : operator;
  return raise('TypeError', `unsupported operand type(s) for ${shown}: '${typeOf(a).name}' and '${typeOf(b).name}'`);
}
