import { entryOf } from '../../kernel/records';
import type { Element } from '../../world/xml';
import { element } from '../../xml/new';
import { withAttributes } from '../../xml/tree';
import type { Upgraded } from '../release/facts/cib';
import type { Release } from '../release/types';
import { upgradeOutcome } from './renamed-options';
import { upgradeAcls } from './upgrade-acls';

/** The id prefix of elements that the upgrade adds. */
const ADDED = '_2TO3_';

/** Whether the CIB uses a 1.x or 2.x schema, and so must be upgraded before the scheduler reads it. */
export function isOlderSeries(cib: Element): boolean {
  return /^pacemaker-[12]\./.test(cib.attributes['validate-with'] ?? '');
}

/** Upgrades a CIB with a 1.x or 2.x schema to the newest schema. Any other CIB is returned unchanged. */
export function upgradeOld(cib: Element): Upgraded {
  if (!isOlderSeries(cib)) return { cib, notes: [] };
  const upgrade = new Upgrade(cib.attributes['validate-with'] ?? '');
  const children = cib.children.map((child) => (child.name === 'configuration' ? upgrade.configuration(child) : child));
  return { cib: { ...withAttributes(cib, { 'validate-with': 'pacemaker-3.9' }), children }, notes: upgrade.notes };
}

/** Whether a release must upgrade the CIB before its scheduler can read it. */
export function needsUpgrade(cib: Element, release: Release): boolean {
  const isThirdSeries = cib.attributes['validate-with']?.startsWith('pacemaker-3.') ?? false;
  return isOlderSeries(cib) || (isThirdSeries && release.cib.nextSeries !== undefined);
}

/** The CIB in the series of schemas that a release's scheduler reads. */
export function upgradeForScheduler(given: Element, release: Release): Upgraded {
  const old = upgradeOld(given);
  const next = release.cib.nextSeries?.upgrade(old.cib);
  return next ? { cib: next.cib, notes: [...old.notes, ...next.notes] } : old;
}

/** The CIB in the newest schema of a release. One that is not validated stays as it is. */
export function upgradeCib(given: Element, release: Release): Upgraded {
  if (!release.cib.schemas.includes(given.attributes['validate-with'] ?? '')) return { cib: given, notes: [] };
  const { cib, notes } = upgradeForScheduler(given, release);
  return { cib: withAttributes(cib, { 'validate-with': release.cib.newestSchema }), notes };
}

class Upgrade {
  readonly notes: string[] = [];
  /** Messages about operations, which are printed after all other messages. */
  readonly #ofOperations: string[] = [];
  readonly #hasOldAcls: boolean;
  readonly #moved: { section: string; pair: Element }[] = [];

  constructor(schema: string) {
    this.#hasOldAcls = schema.startsWith('pacemaker-1.');
  }

  configuration(configuration: Element): Element {
    const children = configuration.children.map((section) => this.#section(section));
    this.notes.push(...this.#ofOperations);
    for (const name of ['op_defaults', 'rsc_defaults'] as const) {
      const pairs = this.#moved.filter(({ section }) => section === name).map(({ pair }) => pair);
      if (pairs.length === 0) continue;
      const at = children.findIndex((section) => section.name === name);
      const section = withDefaults(children[at] ?? element(name), pairs, `${ADDED}-${name.replace('_', '-')}`);
      if (at < 0) children.push(section);
      else children[at] = section;
    }
    return { ...configuration, children };
  }

  #section(section: Element): Element {
    switch (section.name) {
      case 'crm_config':
        return { ...section, children: section.children.map((set) => this.#options(set)) };
      case 'acls':
        return this.#hasOldAcls ? upgradeAcls(section) : section;
      case 'nodes':
        return { ...section, children: section.children.map((node) => this.#node(node)) };
      case 'resources':
        return { ...section, children: section.children.map((each) => this.#resource(each)) };
      default:
        return section;
    }
  }

  /** Upgrades a set of options. `resource` is its owner's id. */
  #options(set: Element, resource = ''): Element {
    const children = set.children.flatMap((old) => {
      const outcome = upgradeOutcome(set, old);
      if (!outcome) return old;

      const { says, becomes, section } = outcome;
      const ids = { pair: old.attributes.id, set: set.attributes.id, resource };
      for (const line of says) this.notes.push(line.replace(/\{(\w+)\}/g, (_, name) => entryOf(ids, name) ?? ''));
      if (!becomes) return [];

      const pair = withAttributes(old, becomes);
      if (section === undefined) return pair;
      this.#moved.push({ section, pair });
      return [];
    });
    return { ...set, children };
  }

  #node(node: Element): Element {
    const { id, uname, type } = node.attributes;
    if (type !== 'normal') return node;
    this.notes.push(
      `DEBUG: Cluster node: ${uname} (id=${id}): keeping type as type, redefined as member, for matching normal`,
    );
    return withAttributes(node, { type: 'member' });
  }

  #resource(resource: Element): Element {
    const { id = '' } = resource.attributes;
    const requirements: Element[] = [];
    const children = resource.children.map((child) => {
      if (child.name.endsWith('_attributes')) return this.#options(child, id);
      if (child.name !== 'operations') return child.children.length > 0 ? this.#resource(child) : child;
      return { ...child, children: child.children.map((op) => this.#operation(op, id, requirements)) };
    });
    if (requirements.length > 0)
      children.push(element('meta_attributes', { id: `${ADDED}${id}-meta` }, requirements.slice(0, 1)));
    return { ...resource, children };
  }

  /** Moves an operation's `requires` to the resource's meta attributes. It is kept only for start and promote. */
  #operation(op: Element, resource: string, requirements: Element[]): Element {
    const { requires, ...attributes } = op.attributes;
    if (requires === undefined) return op;
    const { id = '', name = '' } = attributes;
    const subject = `Resources-operation: ${id} (rsc=${resource})`;
    if (name === 'start' || name === 'promote') {
      requirements.push(element('nvpair', { id: `${ADDED}${id}-meta-requires`, name: 'requires', value: requires }));
      this.#ofOperations.push(
        `DEBUG: ${subject}: moving requires under meta_attributes as requires unless already defined there for matching start|promote`,
      );
    } else {
      this.#ofOperations.push(
        `INFO: ${subject}: dropping requires`,
        'INFO: Resources-operation: ... only start/promote operation taken into account',
      );
    }
    return { ...op, attributes };
  }
}

/** Adds name-value pairs to a defaults section, skipping names that are already set. */
function withDefaults(section: Element, pairs: readonly Element[], id: string): Element {
  const [first = element('meta_attributes', { id }), ...others] = section.children;
  const set = new Set(section.children.flatMap((each) => each.children.map(({ attributes }) => attributes.name)));
  const added = pairs.filter(({ attributes }) => !set.has(attributes.name));
  return { ...section, children: [{ ...first, children: [...first.children, ...added] }, ...others] };
}
