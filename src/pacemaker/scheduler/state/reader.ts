import { entryOf } from '../../../kernel/records';
import type { Element } from '../../../world/xml';
import { childNamed, descendant } from '../../../xml/walk';
import type { Release } from '../../release/types';
import type { Finding } from '../model/findings';
import { parseScore } from '../model/score';
import { type RuleContext, rulesHold } from '../values/rule';

/** A mutable version of a model type, used only inside `state/` while the model is built. */
export type Draft<T> = { -readonly [K in keyof T]: T[K] };

export const NO_VALUES: ReadonlyMap<string, string> = new Map();

export function childrenNamed(element: Element | undefined, name: string): Element[] {
  const found: Element[] = [];
  if (element) for (const child of element.children) if (child.name === name) found.push(child);
  return found;
}

/** Reads a CIB's sections, references and attribute sets at a given time, and collects the findings. */
export class Reader {
  readonly findings: Finding[] = [];
  recheckAt: number | null = null;
  #byId: Map<string, Element> | null = null;
  readonly #sections = new Map<string, Element | undefined>();
  readonly #defaults = new Map<string, ReadonlyMap<string, string>>();
  readonly #reported = new Set<string>();

  constructor(
    readonly cib: Element,
    /** The current time in Unix seconds. */
    readonly now: number,
    readonly release: Release,
  ) {}

  section(name: string): Element | undefined {
    if (!this.#sections.has(name)) this.#sections.set(name, descendant(this.cib, 'configuration', name));
    return this.#sections.get(name);
  }

  /** Records a future time at which the same CIB will evaluate differently, so that a recheck can be scheduled. */
  readonly changesAt = (time: number): void => {
    if (time > this.now && time < (this.recheckAt ?? Number.POSITIVE_INFINITY)) this.recheckAt = time;
  };

  /** Records a configuration problem once, even if it occurs for several instances or nodes. */
  reportProblem(level: 'error' | 'warning', origin: string, message: string): void {
    if (this.#reported.has(message)) return;
    this.#reported.add(message);
    this.findings.push({ kind: 'configuration', level, origin, message });
  }

  /** Resolves an element's `id-ref`. An element without one is returned unchanged. */
  readonly resolve = (element: Element): Element => {
    const reference = element.attributes['id-ref'];
    if (reference === undefined) return element;
    this.#byId ??= indexById(descendant(this.cib, 'configuration'), new Map());
    return this.#byId.get(`${element.name} ${reference}`) ?? element;
  };

  ruleContext(facts: Partial<RuleContext> = {}): RuleContext {
    return { now: this.now, onChange: this.changesAt, resolve: this.resolve, ...facts };
  }

  /** The meta attributes of `rsc_defaults` or `op_defaults`. They are cached if the section has no rules. */
  defaults(name: 'rsc_defaults' | 'op_defaults', facts: Partial<RuleContext>): ReadonlyMap<string, string> {
    const known = this.#defaults.get(name);
    if (known) return known;
    const section = this.section(name);
    const values = this.values(section, 'meta_attributes', facts);
    if (!section?.children.some((set) => childNamed(this.resolve(set), 'rule'))) this.#defaults.set(name, values);
    return values;
  }

  /**
   * Merges an element's attribute sets of one kind, such as `meta_attributes`, skipping sets whose rules fail. For a
   * repeated name, the set `preferred` wins, and then the set with the highest score.
   */
  values(
    parent: Element | undefined,
    kind: string,
    facts?: Partial<RuleContext>,
    preferred?: string,
  ): ReadonlyMap<string, string> {
    if (!parent || !childNamed(parent, kind)) return NO_VALUES;
    const sets = childrenNamed(parent, kind).map(this.resolve);
    const rank = ({ attributes }: Element): number =>
      preferred !== undefined && attributes.id === preferred ? Number.MAX_SAFE_INTEGER : parseScore(attributes.score);
    const values = new Map<string, string>();
    if (sets.length > 1) sets.reverse().sort((a, b) => rank(b) - rank(a));
    for (const set of sets) {
      if (childNamed(set, 'rule') && !rulesHold(set, this.ruleContext(facts))) continue;
      for (const pair of (childNamed(set, 'attributes') ?? set).children) {
        if (pair.name !== 'nvpair') continue;
        const { name, value } = pair.attributes['id-ref']
          ? { ...this.resolve(pair).attributes, ...pair.attributes }
          : pair.attributes;
        if (name !== undefined && value !== undefined && value !== '#default' && !values.has(name))
          values.set(name, value);
      }
    }
    return values;
  }
}

function indexById(element: Element | undefined, index: Map<string, Element>): Map<string, Element> {
  for (const child of element?.children ?? []) {
    const key = `${child.name} ${child.attributes.id}`;
    if (!index.has(key)) index.set(key, child);
    indexById(child, index);
  }
  return index;
}

/** Merges an element's attributes with layers of fallback values. The first value of each name wins. */
export function layered(
  attributes: Element['attributes'],
  ...layers: ReadonlyMap<string, string>[]
): Map<string, string> {
  const values = new Map<string, string>();
  for (const name in attributes) values.set(name, entryOf(attributes, name) as string);
  const add = (value: string, name: string) => values.has(name) || values.set(name, value);
  for (const layer of layers) if (layer.size > 0) layer.forEach(add);
  return values;
}

const NO_AMOUNTS: ReadonlyMap<string, number> = new Map();

export function amounts(values: ReadonlyMap<string, string>): ReadonlyMap<string, number> {
  if (values.size === 0) return NO_AMOUNTS;
  return new Map([...values].map(([name, value]) => [name, Number.parseInt(value, 10) || 0]));
}
