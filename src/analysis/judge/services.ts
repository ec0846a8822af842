/** The services that a configuration asks for. */
import type { Element } from '../../world/xml';
import { byId, childNamed } from '../../xml/walk';
import { type Colocations, colocationsIn } from './colocations';

/** A top-level resource other than a fence device or a remote connection: a primitive, a group or a clone. */
export interface Service {
  readonly id: string;
  readonly kind: 'single' | 'clone' | 'promotable';
  /** Those that are meant to run or, in a disabled service, all. */
  readonly primitives: readonly Primitive[];
  readonly isDisabled: boolean;
  /** Each instance of this clone is ordered only after the other clones' instances on its own node. */
  readonly isInterleaved: boolean;
}

export interface Primitive {
  readonly id: string;
  /** The agent without class and provider: `IPaddr2`, `httpd`. */
  readonly type: string;
  readonly parameters: Readonly<Record<string, string>>;
  /** A virtual IP's address. */
  readonly address?: string;
  /** A file system's mount point. */
  readonly directory?: string;
}

export interface Configuration {
  readonly services: readonly Service[];
  readonly colocations: Colocations;
}

const TRUE = /^(true|yes|on|y|1)$/i;

const cache = new WeakMap<Element, Configuration>();

/** Reads a CIB's `configuration` element. */
export function configurationOf(configuration: Element): Configuration {
  const known = cache.get(configuration) ?? read(configuration);
  cache.set(configuration, known);
  return known;
}

function read(configuration: Element): Configuration {
  const resources = childNamed(configuration, 'resources');
  const defaults = childNamed(configuration, 'rsc_defaults');
  const inherited = defaults ? settingsOf(defaults, 'meta_attributes') : {};
  const services = (resources?.children ?? []).flatMap((top): Service[] => {
    const members = membersOf(top, resources as Element, inherited['target-role']);
    if (members.length === 0) return [];
    // The rest of a group waits for a disabled member.
    const end = members.findIndex(({ isStopped }) => isStopped);
    const primitives = (end > 0 ? members.slice(0, end) : members).map(({ primitive }) => primitive);
    const isInterleaved = TRUE.test(settingsOf(top, 'meta_attributes').interleave ?? inherited.interleave ?? '');
    return [{ id: top.attributes.id ?? '', kind: kindOf(top), primitives, isDisabled: end === 0, isInterleaved }];
  });
  return { services, colocations: colocationsIn(configuration, services) };
}

function membersOf(
  element: Element,
  resources: Element,
  inherited: string | undefined,
): { primitive: Primitive; isStopped: boolean }[] {
  const role = settingsOf(element, 'meta_attributes')['target-role'] ?? inherited;
  if (['group', 'clone', 'master'].includes(element.name))
    return element.children.flatMap((child) => membersOf(child, resources, role));
  if (element.name !== 'primitive') return [];
  const { id = '', template: name } = element.attributes;
  const template = name === undefined ? undefined : byId(resources, name);
  const { class: standard, provider, type = '' } = (template ?? element).attributes;
  if (standard === 'stonith' || (provider === 'pacemaker' && type === 'remote')) return [];
  const parameters = {
    ...(template && settingsOf(template, 'instance_attributes')),
    ...settingsOf(element, 'instance_attributes'),
  };
  const primitive = {
    id,
    type: type.replace(/\.service$/, ''),
    parameters,
    address: /^IPaddr2?$/.test(type) ? parameters.ip : undefined,
    directory: type === 'Filesystem' ? parameters.directory?.replace(/(.)\/+$/, '$1') : undefined,
  };
  return [{ primitive, isStopped: role?.toLowerCase() === 'stopped' }];
}

function kindOf(top: Element): Service['kind'] {
  if (top.name === 'primitive' || top.name === 'group') return 'single';
  return top.name === 'master' || TRUE.test(settingsOf(top, 'meta_attributes').promotable ?? '')
    ? 'promotable'
    : 'clone';
}

/** The first set that has a name wins. Sets with a rule apply only at times, and are left out. */
function settingsOf({ children }: Element, set: string): Record<string, string> {
  const sets = children.filter((child) => child.name === set && !childNamed(child, 'rule'));
  const pairs = sets
    .flatMap((child) => child.children)
    .map(({ attributes: { name = '', value = '' } }) => [name, value]);
  return Object.fromEntries(pairs.reverse());
}

export const addressesOf = ({ primitives }: Service): string[] => primitives.flatMap(({ address }) => address ?? []);
export const directoriesOf = ({ primitives }: Service): string[] =>
  primitives.flatMap(({ directory }) => directory ?? []);
