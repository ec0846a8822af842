import {
  Bytes,
  Class,
  Dict,
  Func,
  Instance,
  type Iterator,
  List,
  Method,
  Module,
  Native,
  PySet,
  Raised,
  Slice,
  Special,
  Tuple,
  type Value,
  Wrapped,
} from './values';

const plain = (name: string, ...bases: Class[]) => new Class(name, bases, new Map());

export const OBJECT = plain('object');
const type = (name: string) => plain(name, OBJECT);

/** Types of what isn't an instance of a class. `builtins.ts` gives them their constructors. */
export const TYPES = {
  type: type('type'),
  int: type('int'),
  float: type('float'),
  str: type('str'),
  bytes: type('bytes'),
  list: type('list'),
  tuple: type('tuple'),
  dict: type('dict'),
  set: type('set'),
  frozenset: type('frozenset'),
  slice: type('slice'),
  function: type('function'),
  method: type('method'),
  module: type('module'),
  none: type('NoneType'),
  native: type('builtin_function_or_method'),
  property: type('property'),
  staticmethod: type('staticmethod'),
  classmethod: type('classmethod'),
  ellipsis: type('ellipsis'),
} as const;
export const BOOL = plain('bool', TYPES.int);

const iterators = new Map<string, Class>();

export function typeOf(value: Value): Class {
  switch (typeof value) {
    case 'boolean':
      return BOOL;
    case 'bigint':
      return TYPES.int;
    case 'number':
      return TYPES.float;
    case 'string':
      return TYPES.str;
  }
  if (value === null) return TYPES.none;
  if (value instanceof Instance) return value.type;
  if (value instanceof List) return TYPES.list;
  if (value instanceof Tuple) return value.type ?? TYPES.tuple;
  if (value instanceof Dict) return value.type ?? TYPES.dict;
  if (value instanceof PySet) return value.isFrozen ? TYPES.frozenset : TYPES.set;
  if (value instanceof Bytes) return TYPES.bytes;
  if (value instanceof Class) return TYPES.type;
  if (value instanceof Func) return TYPES.function;
  if (value instanceof Native) return TYPES.native;
  if (value instanceof Method) return TYPES.method;
  if (value instanceof Module) return TYPES.module;
  if (value instanceof Slice) return TYPES.slice;
  if (value instanceof Special) return TYPES.ellipsis;
  if (value instanceof Wrapped) return TYPES[value.kind];
  let found = iterators.get((value as Iterator).type);
  if (!found) {
    found = type((value as Iterator).type);
    iterators.set(found.name, found);
  }
  return found;
}

/** Exceptions below each other. */
const TREE = `BaseException
 SystemExit
 KeyboardInterrupt
 GeneratorExit
 Exception
  StopIteration
  ArithmeticError
   ZeroDivisionError
   OverflowError
  AssertionError
  AttributeError
  EOFError
  ImportError
   ModuleNotFoundError
  LookupError
   IndexError
   KeyError
  MemoryError
  NameError
   UnboundLocalError
  OSError
   ConnectionError
    BrokenPipeError
    ConnectionRefusedError
    ConnectionResetError
   FileExistsError
   FileNotFoundError
   IsADirectoryError
   NotADirectoryError
   PermissionError
   TimeoutError
  RuntimeError
   NotImplementedError
   RecursionError
  SyntaxError
  TypeError
  ValueError
   UnicodeError
    UnicodeDecodeError
    UnicodeEncodeError
  Warning
   DeprecationWarning
   UserWarning`;

export const EXCEPTIONS: ReadonlyMap<string, Class> = (() => {
  const all = new Map<string, Class>();
  const above: Class[] = [OBJECT];
  for (const line of TREE.split('\n')) {
    const depth = line.search(/\S/);
    const made = plain(line.trim(), above[depth] as Class);
    all.set(made.name, made);
    above[depth + 1] = made;
  }
  return all;
})();

export function exceptionClass(name: string): Class {
  const found = EXCEPTIONS.get(name);
  if (!found) throw new Error(`no exception: ${name}`);
  return found;
}

export function exception(type: string | Class, ...args: Value[]): Instance {
  const made = new Instance(typeof type === 'string' ? exceptionClass(type) : type);
  made.attributes.set('args', new Tuple(args));
  return made;
}

export const raise = (type: string | Class, ...args: Value[]): never => {
  throw new Raised(exception(type, ...args));
};
