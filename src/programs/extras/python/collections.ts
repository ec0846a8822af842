import { raise, TYPES } from './classes';
import { Class, Dict, first, Module, Native, type NativeCall, Tuple, type Value } from './values';

/** A kind of dictionary. */
const dictType = (name: string, make: NativeCall) => new Class(name, [TYPES.dict], new Map(), make, 'collections');

const defaultdict: Class = dictType('defaultdict', async ([factory = null, ...args], named, runner) => {
  const made = new Dict();
  made.factory = factory;
  made.type = defaultdict;
  await runner.call(await runner.attribute(made, 'update'), args, named);
  return made;
});

const ordered: Class = dictType('OrderedDict', async (args, named, runner) => {
  const made = new Dict();
  made.type = ordered;
  await runner.call(await runner.attribute(made, 'update'), args, named);
  return made;
});

const counter: Class = dictType('Counter', async ([items], _, runner) => {
  const made = new Dict();
  made.type = counter;
  if (items instanceof Dict) for (const [key, count] of items.entries.values()) made.set(key, count);
  else if (items !== undefined) {
    for (const item of await runner.list(items)) made.set(item, ((made.get(item) ?? 0n) as bigint) + 1n);
  }
  return made;
});

const namedtuple: NativeCall = async ([name = null, given = null], options, runner) => {
  const fields =
    typeof given === 'string'
      ? given.split(/[\s,]+/).filter((field) => field !== '')
      : (await runner.list(given)).map(String);
  const defaults = options.get('defaults');
  const ends = defaults === undefined ? [] : await runner.list(defaults);
  const attributes = new Map<string, Value>([['_fields', new Tuple(fields)]]);
  const make: NativeCall = (args, named) => {
    const values = fields.map((field, at) => first(args[at], named.get(field), ends[at - fields.length + ends.length]));
    const missing = fields.filter((_, at) => values[at] === undefined);
    if (missing.length > 0) {
      const list = missing.map((field) => `'${field}'`).join(' and ');
      raise(
        'TypeError',
        `__new__() missing ${missing.length} required positional argument${missing.length === 1 ? '' : 's'}: ${list}`,
      );
    }
    if (args.length > fields.length) {
      raise('TypeError', `__new__() takes ${fields.length + 1} positional arguments but ${args.length + 1} were given`);
    }
    return new Tuple(values as Value[], type);
  };
  const type: Class = new Class(String(name), [TYPES.tuple], attributes, make, '__main__');
  attributes.set(
    '_make',
    new Native('_make', async ([items = null], __, own) => make(await own.list(items), new Map(), own)),
  );
  return type;
};

/** What the module `collections` takes over. */
export function containers(): Module {
  return new Module(
    '_types',
    new Map<string, Value>([
      ['defaultdict', defaultdict],
      ['OrderedDict', ordered],
      ['Counter', counter],
      ['namedtuple', new Native('namedtuple', namedtuple)],
    ]),
  );
}
