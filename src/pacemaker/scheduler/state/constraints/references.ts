/** Resolves the resource, tag and template ids in constraints. */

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

  /**
   * Finds a resource by id. A cloned primitive's id resolves to its clone, but only if a history is recorded under that
   * id.
   */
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

  /**
   * Resolves an id to a resource, or to all resources with that tag or template. Logs an error and returns null if the
   * id is unknown.
   */
  named(constraint: Element, id: string | undefined, origin: string): Resource[] | null {
    const single = this.#resource(id ?? '');
    if (single) return [single];
    const ids = this.#groupings.get(id ?? '');
    if (ids) return [...ids].flatMap((each) => this.#resource(each) ?? []);
    const message = `Ignoring constraint '${constraint.attributes.id}' because '${id}' is not a valid resource or tag`;
    this.configuration.reader.reportProblem('error', origin, message);
    return null;
  }

  /** Resolves one side of a constraint without sets, which may select a single clone instance. */
  side(constraint: Element, attribute: string, origin: string): Resource[] | null {
    const resources = this.named(constraint, entryOf(constraint.attributes, attribute), origin);
    const instance = constraint.attributes[`${attribute}-instance`];
    if (instance === undefined) return resources;
    return resources?.flatMap(({ children }) => children.filter((each) => each.instance === Number(instance))) ?? null;
  }

  /**
   * Resolves a constraint's resource sets. Returns an empty list if any id is unknown, and null if the constraint has
   * no sets.
   */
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

/** Pairs each item with the next one. */
export function neighbours<T>(items: readonly T[]): [T, T][] {
  return items.slice(1).map((item, index) => [items[index] as T, item]);
}

/** The Cartesian product of two lists. */
export function product<T>(these: readonly T[], those: readonly T[]): [T, T][] {
  return these.flatMap((a) => those.map((b): [T, T] => [a, b]));
}

/** The members that link a set to the adjacent set: only the end member if it is sequential, otherwise all of them. */
export function endOf({ members, sequential }: ResourceSet, end: 'first' | 'last'): readonly Resource[] {
  if (!sequential) return members;
  return end === 'first' ? members.slice(0, 1) : members.slice(-1);
}
