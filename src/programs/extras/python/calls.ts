import { exceptionClass, raise, typeOf } from './classes';
import {
  Dict,
  Func,
  first,
  Instance,
  Iterator,
  Method,
  Module,
  type Named,
  Native,
  type Scope,
  Tuple,
  type Value,
} from './values';

/** The names that a function begins with. */
export function parametersOf({ definition, starts }: Func, args: readonly Value[], named: Named): Map<string, Value> {
  const { name, parameters } = definition;
  const names = new Map<string, Value>();
  const rest = new Map(named);
  const plain = parameters.filter(({ kind }) => kind === 'plain');
  const many = parameters.find(({ kind }) => kind === '*');
  for (const [at, parameter] of plain.entries()) {
    const value = args[at];
    if (value === undefined) continue;
    if (rest.has(parameter.name)) raise('TypeError', `${name}() got multiple values for argument '${parameter.name}'`);
    names.set(parameter.name, value);
  }
  if (many) names.set(many.name, new Tuple(args.slice(plain.length)));
  else if (args.length > plain.length) {
    const least = plain.filter((parameter) => starts[parameters.indexOf(parameter)] === undefined).length;
    const takes = least < plain.length ? `from ${least} to ${plain.length}` : String(plain.length);
    const noun = `positional argument${plain.length === 1 ? '' : 's'}`;
    raise(
      'TypeError',
      `${name}() takes ${takes} ${noun} but ${args.length} ${args.length === 1 ? 'was' : 'were'} given`,
    );
  }
  const missing: string[] = [];
  for (const [at, { name: own, kind }] of parameters.entries()) {
    if (kind === '*' || kind === '**' || names.has(own)) continue;
    const value = first(rest.get(own), starts[at]);
    rest.delete(own);
    if (value === undefined) missing.push(`'${own}'`);
    else names.set(own, value);
  }
  if (missing.length > 0) {
    const list =
      missing.length > 2 ? `${missing.slice(0, -1).join(', ')}, and ${missing.at(-1)}` : missing.join(' and ');
    raise(
      'TypeError',
      `${name}() missing ${missing.length} required positional argument${missing.length === 1 ? '' : 's'}: ${list}`,
    );
  }
  const others = parameters.find(({ kind }) => kind === '**');
  if (others) names.set(others.name, new Dict([...rest]));
  else for (const [own] of rest) raise('TypeError', `${name}() got an unexpected keyword argument '${own}'`);
  return names;
}

/** Runs a body that hands values out, one for each that is asked for. */
export function generator(run: (hand: (value: Value) => Promise<Value>) => Promise<Value>): Iterator {
  let resume: (sent: Value) => void = () => undefined;
  let answer: { done(value: Value | undefined): void; fail(error: unknown): void } | null = null;
  let state: 'new' | 'waiting' | 'ended' = 'new';
  const hand = (value: Value) =>
    new Promise<Value>((resolve) => {
      resume = resolve;
      answer?.done(value);
    });
  const end = (tell: () => void) => {
    state = 'ended';
    tell();
  };
  return new Iterator((sent) => {
    if (state === 'ended') return undefined;
    return new Promise<Value | undefined>((done, fail) => {
      answer = { done, fail };
      if (state === 'waiting') {
        resume(sent);
        return;
      }
      state = 'waiting';
      run(hand).then(
        () => end(() => answer?.done(undefined)),
        (error: unknown) => end(() => answer?.fail(error)),
      );
    });
  }, 'generator');
}

/** `super()`: this object as its class's ancestors see it. */
export function above(scope: Scope): Value {
  let inner: Scope | null = scope;
  while (inner && !inner.self) inner = inner.outer;
  if (!inner?.self) return raise('RuntimeError', 'super(): no arguments');
  const { type, value } = inner.self;
  const order = typeOf(value).order;
  const rest = order.slice(order.indexOf(type) + 1);
  const names = new Map<string, Value>();
  for (const each of [...rest].reverse()) {
    for (const [name, own] of each.attributes) {
      names.set(name, own instanceof Func || own instanceof Native ? new Method(value, own) : own);
    }
  }
  // What every object begins with: an exception keeps what it is given.
  if (!names.has('__init__')) {
    const start = new Native('__init__', (args) => {
      const keeps = value instanceof Instance && value.type.isA(exceptionClass('BaseException'));
      if (keeps) value.attributes.set('args', new Tuple(args));
      return null;
    });
    names.set('__init__', start);
  }
  return new Module('super', names);
}
