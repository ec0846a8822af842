import type { Element } from '../../world/xml';
import { element } from '../../xml/new';
import { withAttributes } from '../../xml/tree';
import type { Upgraded } from '../release/facts/cib';
import type { Release } from '../release/types';
import { CLUSTER_OPTIONS, INSTANCE_ATTRIBUTES, META_ATTRIBUTES, type OptionRule } from './renamed-options';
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

const fits = (rule: OptionRule, { name, value = '' }: Readonly<Record<string, string>>): boolean =>
  rule.old === name && (rule.only === undefined || rule.only.split('|').includes(value));

class Upgrade {
  readonly notes: string[] = [];
  /** Messages about operations, which are printed after all other messages. */
  readonly #ofOperations: string[] = [];
  readonly #hasOldAcls: boolean;
  readonly #moved = { rsc_defaults: [] as Element[], op_defaults: [] as Element[] };

  constructor(schema: string) {
    this.#hasOldAcls = schema.startsWith('pacemaker-1.');
  }

  configuration(configuration: Element): Element {
    const children = configuration.children.map((section) => this.#section(section));
    this.notes.push(...this.#ofOperations);
    for (const name of ['op_defaults', 'rsc_defaults'] as const) {
      const pairs = this.#moved[name];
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
        return {
          ...section,
          children: section.children.map((set) => this.#options(set, CLUSTER_OPTIONS, 'Cluster properties')),
        };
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

  /** Records the upgrade message for one option, followed by any advice. */
  #addNote(table: string, who: string, rule: OptionRule): void {
    const level = rule.isWarning ? 'WARNING' : rule.name === undefined && rule.advice !== undefined ? 'INFO' : 'DEBUG';
    const matching = rule.only === undefined ? '' : ` for matching ${rule.only}`;
    let text = `dropping ${rule.old}${matching}`;
    if (rule.name !== undefined) {
      const redefined = rule.value === undefined ? '' : `, redefined as ${rule.value}`;
      const verb = rule.under
        ? `moving ${rule.old} under ${rule.under}`
        : `${rule.name === rule.old ? 'keeping' : 'renaming'} ${rule.old}`;
      const unless = rule.under ? ' unless already defined there' : '';
      const comma = rule.value !== undefined && matching !== '' ? ',' : '';
      text = `${verb} as ${rule.name}${unless}${redefined}${comma}${matching}`;
    }
    const notes = table === 'Resources-operation' ? this.#ofOperations : this.notes;
    notes.push(`${level}: ${table}: ${who}: ${text}`);
    if (rule.advice !== undefined) notes.push(`${level}: ${table}: ... ${rule.advice}`);
  }

  /** Applies the upgrade rules to a set of options. `owner` is the resource to name in the messages. */
  #options(set: Element, rules: readonly OptionRule[], table: string, owner?: string): Element {
    const children = set.children.flatMap((pair) => {
      const rule = pair.name === 'nvpair' ? rules.find((each) => fits(each, pair.attributes)) : undefined;
      if (!rule) return [pair];
      this.#addNote(
        table,
        owner === undefined ? (pair.attributes.id ?? '') : `${owner} (meta=${set.attributes.id})`,
        rule,
      );
      if (rule.name === undefined) return [];
      const made = withAttributes(pair, {
        name: rule.name,
        ...(rule.value === undefined ? {} : { value: rule.value }),
      });
      if (rule.under === undefined) return [made];
      if (rule.under !== 'meta_attributes') this.#moved[rule.under].push(made);
      return [];
    });
    return { ...set, children };
  }

  #node(node: Element): Element {
    const { id, uname, type } = node.attributes;
    if (type !== 'normal') return node;
    this.#addNote('Cluster node', `${uname} (id=${id})`, {
      old: 'type',
      name: 'type',
      only: 'normal',
      value: 'member',
    });
    return withAttributes(node, { type: 'member' });
  }

  #resource(resource: Element): Element {
    const { id = '' } = resource.attributes;
    const requirements: Element[] = [];
    const children = resource.children.map((child) => {
      if (child.name === 'instance_attributes')
        return this.#options(child, INSTANCE_ATTRIBUTES, 'Resource instance_attributes');
      if (child.name === 'meta_attributes')
        return this.#options(child, META_ATTRIBUTES, 'Resource meta_attributes', id);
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
    const isKept = name === 'start' || name === 'promote';
    this.#addNote(
      'Resources-operation',
      `${id} (rsc=${resource})`,
      isKept
        ? { old: 'requires', name: 'requires', under: 'meta_attributes', only: 'start|promote' }
        : { old: 'requires', advice: 'only start/promote operation taken into account' },
    );
    if (isKept)
      requirements.push(element('nvpair', { id: `${ADDED}${id}-meta-requires`, name: 'requires', value: requires }));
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
