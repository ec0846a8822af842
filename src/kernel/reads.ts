/** Records what a function reads of a draft, and later tells whether it would read the same of another. */
import { type Fields, fieldOf, isObject, stateOf } from './draft';

type DraftState = ReturnType<typeof stateOf>;

/** All proxies have these empty targets, which tell `Array.isArray` what they are. */
const OBJECT = {};
const ARRAY: unknown[] = [];

const partOf = (fields: unknown, key: string) => (isObject(fields) ? fieldOf(fields, key) : undefined);

/** A part is a draft if it has been read through its owner's draft, or if a draft was assigned in its place. */
const draftOf = (owner: DraftState, name: string, part: Fields, settled: unknown) =>
  part === settled ? owner?.child(name) : stateOf(part);

const isSameList = (one: readonly string[], other: readonly string[]) =>
  one.length === other.length && one.every((each, at) => each === other[at]);

/** What was read of one object. */
export class Reads {
  /** The names that were read, and in `found` what each gave: a primitive, or what was read of an object. */
  readonly names: string[] = [];
  readonly found: unknown[] = [];
  /** All of its keys, if they were listed. */
  keys: readonly string[] | null = null;
  /** The keys that were asked for singly, with whether it had them. */
  owned: Map<string, boolean> | null = null;

  constructor(
    readonly isArray: boolean,
    /** An object of a finished world that has all of this. It can't change, so it needn't be compared again. */
    public known: Fields | null,
  ) {}

  /** `fields` are those of `state`, if it is a draft. `settled` is what stood in their place when the transaction began. */
  holdIn(state: DraftState, fields: Fields, settled: unknown): boolean {
    const isSettled = state ? !state.isChanged : fields === settled;
    if (isSettled && fields === this.known) return true;
    if (!this.#hasSameKeys(fields)) return false;

    const { names, found } = this;
    const base = state ? state.base : settled;
    for (let at = 0; at < names.length; at++) {
      const name = names[at] as string;
      const earlier = found[at];
      const part = fieldOf(fields, name);
      if (typeof earlier !== 'object' || earlier === null) {
        if (part !== earlier) return false;
        continue;
      }
      if (!isObject(part)) return false;

      const settledPart = base === fields ? part : partOf(base, name);
      const child = draftOf(state, name, part, settledPart);
      if (!(earlier as Reads).holdIn(child, child ? child.fields : part, settledPart)) return false;
    }

    if (isSettled) this.known = fields;
    return true;
  }

  #hasSameKeys(fields: Fields): boolean {
    if (Array.isArray(fields) !== this.isArray) return false;
    if (this.keys) return isSameList(this.keys, Object.keys(fields));
    if (this.owned) for (const [key, isOwn] of this.owned) if (Object.hasOwn(fields, key) !== isOwn) return false;
    return true;
  }
}

/** The handler of a read-only proxy that fills one `Reads`. */
class Recorder implements ProxyHandler<object> {
  readonly reads: Reads;
  readonly proxy: Fields;
  readonly #given = new Map<string, unknown>();

  /** As for `Reads.holdIn`. */
  constructor(
    readonly state: DraftState,
    readonly fields: Fields,
    readonly settled: unknown,
    readonly recording: { isOver: boolean },
  ) {
    const isSettled = state ? !state.isChanged : fields === settled;
    this.reads = new Reads(Array.isArray(fields), isSettled ? fields : null);
    this.proxy = new Proxy(this.reads.isArray ? ARRAY : OBJECT, this) as Fields;
  }

  get(_: object, name: PropertyKey): unknown {
    if (this.recording.isOver) throw new TypeError('a remembered result has kept a part of the world');
    if (typeof name !== 'string') return this.fields[name];
    const given = this.#given.get(name);
    if (given !== undefined || this.#given.has(name)) return given;

    const part = fieldOf(this.fields, name);
    if (typeof part === 'function' && this.reads.isArray) return part;
    const child = isObject(part) ? this.#recorderOf(name, part) : undefined;
    this.reads.names.push(name);
    this.reads.found.push(child ? child.reads : part);

    const value = child && part !== Object.prototype ? child.proxy : part;
    this.#given.set(name, value);
    return value;
  }

  #recorderOf(name: string, part: Fields): Recorder {
    const settled = partOf(this.state ? this.state.base : this.settled, name);
    const child = draftOf(this.state, name, part, settled);
    return new Recorder(child, child ? child.fields : part, settled, this.recording);
  }

  has(target: object, key: PropertyKey): boolean {
    const isOwn = Object.hasOwn(this.fields, key);
    if (this.reads.isArray) {
      // The arrays of a world have no holes.
      this.get(target, 'length');
      return isOwn;
    }
    if (this.reads.keys || typeof key !== 'string') return isOwn;

    this.reads.owned ??= new Map();
    this.reads.owned.set(key, isOwn);
    return isOwn;
  }

  ownKeys(): string[] {
    const keys = Object.keys(this.fields);
    this.reads.keys = keys;
    return this.reads.isArray ? [...keys, 'length'] : keys;
  }

  /** Those who list an object ask only whether a key is enumerable, and then read its value. */
  getOwnPropertyDescriptor(target: object, key: PropertyKey): PropertyDescriptor | undefined {
    if (!this.has(target, key)) return undefined;
    const isField = key !== 'length' || !this.reads.isArray;
    return { value: 0, writable: true, enumerable: isField, configurable: isField };
  }

  set = refuseChange;
  defineProperty = refuseChange;
  deleteProperty = refuseChange;
  preventExtensions = refuseChange;
}

function refuseChange(): never {
  throw new TypeError('a remembered function has changed the world');
}

/** Runs a function on a draft, which it may only read. Its result must not contain any object of the world. */
export function recordReads<Subject extends object, Result>(
  draft: Subject,
  read: (subject: Subject) => Result,
): { readonly reads: Reads; readonly result: Result } {
  const state = stateOf(draft) as NonNullable<DraftState>;
  const recording = { isOver: false };
  const { reads, proxy } = new Recorder(state, state.fields, state.base, recording);
  try {
    return { reads, result: read(proxy as Subject) };
  } finally {
    recording.isOver = true;
  }
}
