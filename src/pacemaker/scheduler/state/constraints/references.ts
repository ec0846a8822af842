/** What the names in a constraint stand for. */

import { entryOf } from '../../../../kernel/records';
import type { Element } from '../../../../world/xml';
import type { Resource } from '../../model/resource';
import { cloneOf } from '../../model/tree';
import { parseBoolean } from '../../values/interval';
import type { Configuration } from '../configuration';
import { childrenNamed } from '../reader';

export interface ResourceSet {
  readonly attributes: Readonly<Record<string, string | undefined>>;
  readonly members: readonly Resource[];
  readonly sequential: boolean;
}

export class References {
  readonly #groupings: Map<string, Iterable<string>>;

  constructor(private readonly configuration: Configuration) {
    const { reader, tree } = configuration;
    this.#groupings = new Map(tree.templateUsers);
    for (const tag of childrenNamed(reader.section('tags'), 'tag'))
      this.#groupings.set(tag.attributes.id ?? '', new Set(tag.children.map(({ attributes }) => attributes.id ?? '')));
  }

  /** A cloned primitive stands for its clone, but only once the history knows it by that name. */
  #resource(id: string): Resource | null {
    const { byId, byBaseId } = this.configuration.tree;
    const cloned = byBaseId
      .get(id)
      ?.find((each) => each.kind === 'primitive' && each.status.histories.some((history) => history.id === id));
    return byId.get(id) ?? (cloned ? cloneOf(cloned) : null);
  }

  /** Whether an id is that of a tag or template. */
  isGrouping(id = ''): boolean {
    return this.#groupings.has(id);
  }

  /** A resource, or all that have a tag or use a template. Null, after a complaint, if there is no such thing. */
  named(constraint: Element, id: string | undefined, origin: string): Resource[] | null {
    const single = this.#resource(id ?? '');
    if (single) return [single];
    const ids = this.#groupings.get(id ?? '');
    if (ids) return [...ids].flatMap((each) => this.#resource(each) ?? []);
    const message = `Ignoring constraint '${constraint.attributes.id}' because '${id}' is not a valid resource or tag`;
    this.configuration.reader.complain('error', origin, message);
    return null;
  }

  /** One side of a plain constraint, which may single out an instance of a clone. */
  side(constraint: Element, attribute: string, origin: string): Resource[] | null {
    const resources = this.named(constraint, entryOf(constraint.attributes, attribute), origin);
    const instance = constraint.attributes[`${attribute}-instance`];
    if (instance === undefined) return resources;
    return resources?.flatMap(({ children }) => children.filter((each) => each.instance === Number(instance))) ?? null;
  }

  /** The constraint's sets; none if any of them names something unknown. Null if it is a plain constraint. */
  sets(constraint: Element): ResourceSet[] | null {
    const written = childrenNamed(constraint, 'resource_set').map((set) => this.configuration.reader.resolve(set));
    if (written.length === 0) return null;
    const sets: ResourceSet[] = [];
    for (const { attributes, children } of written) {
      const named = children.map((reference) =>
        this.named(constraint, reference.attributes.id, 'pcmk__expand_tags_in_sets'),
      );
      if (named.includes(null)) return [];
      sets.push({
        attributes,
        members: named.flatMap((each) => each ?? []),
        sequential: parseBoolean(attributes.sequential) ?? true,
      });
    }
    return sets;
  }
}

/** Each item with the one after it. */
export function neighbours<T>(items: readonly T[]): [T, T][] {
  return items.slice(1).map((item, index) => [items[index] as T, item]);
}

/** Each of `these` with each of `those`. */
export function product<T>(these: readonly T[], those: readonly T[]): [T, T][] {
  return these.flatMap((a) => those.map((b): [T, T] => [a, b]));
}

/** The members through which a set is tied to its neighbour: of a sequence, only the one at that end. */
export function endOf({ members, sequential }: ResourceSet, end: 'first' | 'last'): readonly Resource[] {
  if (!sequential) return members;
  return end === 'first' ? members.slice(0, 1) : members.slice(-1);
}
