import { Program } from './compile';
import { noteAbandoned, PatternLimitError } from './limit';
import { NativeMatcher } from './native';
import { parse, type Syntax } from './parse';
import { type Agreement, agreementOf } from './posix-agreement';
import { Search } from './search';

interface Plan {
  readonly syntax: Syntax;
  readonly native: NativeMatcher;
  readonly agreement: Agreement;
  /** Compiled when a text first needs it. */
  program?: Program;
}

/** Of the cached sources and programs together. */
const CACHE_SIZE_MAX = 300_000;
const plans = new Map<string, Plan>();
let cacheSize = 0;

/**
 * The RegExp for every pattern that a user wrote: it gives the same results, but can't hang. The native matcher runs only
 * where its worst case is small. `replace`, `split` and the others go through `exec`, and so may throw
 * PatternLimitError, which ends a command with a message.
 */
export class BoundedRegExp extends RegExp {
  #key: string | undefined;
  /** Without the plan's program, which only the cache may keep alive. */
  #shortcut: Pick<Plan, 'native' | 'agreement'> | undefined;

  protected get isPosix(): boolean {
    return false;
  }

  override test(text: string): boolean {
    const shortcut = this.#shortcut;
    if (!shortcut?.native.isSafeFor(text) || shortcut.agreement === 'nothing') return this.exec(text) !== null;
    if (shortcut.agreement !== 'match' && (this.global || this.sticky)) return this.exec(text) !== null;

    const { regex } = shortcut.native;
    regex.lastIndex = this.lastIndex;
    const matches = regex.test(text);
    this.lastIndex = regex.lastIndex;
    return matches;
  }

  override exec(text: string): RegExpExecArray | null {
    this.#shortcut ??= { native: this.#plan().native, agreement: this.#plan().agreement };
    const { native, agreement } = this.#shortcut;
    if (agreement === 'nothing' || !native.isSafeFor(text))
      return this.#search(text, this.global || this.sticky ? this.lastIndex : 0, this.sticky);

    const first = super.exec(text);
    if (!first || agreement === 'match') return first;

    const reachesEnd = first.index + first[0].length === text.length;
    return reachesEnd && agreement === 'groups' ? first : this.#search(text, first.index, true);
  }

  #search(text: string, from: number, isSticky: boolean): RegExpExecArray | null {
    const plan = this.#plan();
    if (!plan.program) {
      plan.program = new Program(plan.syntax, this.unicode, this.isPosix);
      cacheSize += plan.program.size;
    }

    const bounds = new Search(plan.program, text).find(from, isSticky);
    if (this.global || this.sticky) this.lastIndex = bounds?.[1] ?? 0;
    return bounds && resultOf(text, bounds, plan.syntax, this.hasIndices);
  }

  #plan(): Plan {
    this.#key ??= `${this.isPosix ? 'posix' : ''}${String(this)}`;
    const known = plans.get(this.#key);
    if (known) return known;

    if (cacheSize > CACHE_SIZE_MAX) {
      plans.clear();
      cacheSize = 0;
    }

    const syntax = parse(this.source, this.flags);
    const native = new NativeMatcher(new RegExp(this), syntax.root);
    const plan: Plan = { syntax, native, agreement: this.isPosix ? agreementOf(syntax.root) : 'match' };
    plans.set(this.#key, plan);
    cacheSize += this.#key.length;
    return plan;
  }
}

/** RegExp's syntax with POSIX's results: of the matches that begin leftmost, it takes the longest. */
export class PosixRegExp extends BoundedRegExp {
  protected override get isPosix(): boolean {
    return true;
  }
}

/** For daemons and other code with no command to fail: a search that reaches the limit finds nothing, and is noted. */
export class LenientRegExp extends BoundedRegExp {
  override exec(text: string): RegExpExecArray | null {
    try {
      return super.exec(text);
    } catch (error) {
      if (!(error instanceof PatternLimitError)) throw error;

      noteAbandoned(this.source);
      this.lastIndex = 0;
      return null;
    }
  }
}

function resultOf(text: string, bounds: readonly number[], { names }: Syntax, hasIndices: boolean): RegExpExecArray {
  const byGroup = <T>(read: (start: number, end: number) => T) => {
    const values: (T | undefined)[] & { groups?: object } = names.map((_, group) => {
      const start = bounds[2 * group] as number;
      return start < 0 ? undefined : read(start, bounds[2 * group + 1] as number);
    });
    values.groups = names.some(Boolean)
      ? Object.fromEntries(names.flatMap((name, group) => (name ? [[name, values[group]]] : [])))
      : undefined;
    return values;
  };

  const result = byGroup((start, end) => text.slice(start, end)) as RegExpExecArray;
  result.index = bounds[0] as number;
  result.input = text;
  if (hasIndices) result.indices = byGroup((start, end) => [start, end]) as RegExpIndicesArray;
  return result;
}
