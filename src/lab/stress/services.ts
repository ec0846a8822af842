import type { Machine } from '../../world/machine';
import type { ExecutorState } from '../../world/pacemaker';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { descendant, walk } from '../../xml/walk';
import { worldFacts } from '../facts/world-facts';

/** A top-level resource that is meant to run: a primitive, a group or a clone. */
export interface Service {
  readonly id: string;
  readonly kind: 'single' | 'clone' | 'promotable';
  readonly primitives: readonly Primitive[];
}

export interface Primitive {
  readonly id: string;
  /** The agent without class and provider: `IPaddr2`, `httpd`. */
  readonly type: string;
  /** A virtual IP's address. */
  readonly address?: string;
  /** A file system's mount point. */
  readonly directory?: string;
}

const TRUE = /^(true|yes|on|y|1)$/i;

/** The services of these nodes' clusters. Sites that configure the same id share one service. */
export function servicesOf(world: World, nodes: readonly Machine[]): Service[] {
  const services = new Map<string, Service>();
  for (const { name, pacemaker } of nodes) {
    const facts = worldFacts(world).machines[name]?.cluster.resources ?? {};
    const resources = pacemaker?.cib && descendant(pacemaker.cib, 'configuration', 'resources');
    for (const top of resources?.children ?? []) {
      const { id = '' } = top.attributes;
      const primitives: Primitive[] = [];
      for (const element of walk(top)) {
        const known = element.name === 'primitive' && facts[element.attributes.id ?? ''];
        if (!known || known.agent.startsWith('stonith:') || known.agent === 'ocf:pacemaker:remote') continue;
        // The rest of a group waits for a disabled member.
        if (known.meta['target-role']?.toLowerCase() === 'stopped') break;
        primitives.push(primitiveOf(element, known.agent));
      }
      if (primitives.length > 0 && !services.has(id)) services.set(id, { id, kind: kindOf(top), primitives });
    }
  }
  return [...services.values()];
}

function kindOf(top: Element): Service['kind'] {
  if (top.name === 'primitive' || top.name === 'group') return 'single';
  return top.name === 'master' || TRUE.test(settingOf(top, 'meta_attributes', 'promotable') ?? '')
    ? 'promotable'
    : 'clone';
}

function primitiveOf(element: Element, agent: string): Primitive {
  const type = agent.slice(agent.lastIndexOf(':') + 1);
  const parameter = (name: string) => settingOf(element, 'instance_attributes', name);
  return {
    id: element.attributes.id ?? '',
    type,
    address: /^IPaddr2?$/.test(type) ? parameter('ip') : undefined,
    directory: type === 'Filesystem' ? parameter('directory') : undefined,
  };
}

function settingOf({ children }: Element, set: string, name: string): string | undefined {
  const pairs = children.filter((child) => child.name === set).flatMap((child) => child.children);
  return pairs.find(({ attributes }) => attributes.name === name)?.attributes.value;
}

const HEALTHY = ['0', '8'];

type Role = 'started' | 'promoted';

/** Without a clone's instance number. */
export const primitiveId = (resource: string): string => resource.replace(/:\d+$/, '');

const rolesCache = new WeakMap<ExecutorState, ReadonlyMap<string, Role>>();

/** Read from a node's executor, which unlike the CIB is right whichever partition the node is in. */
function rolesOf({ history, running, recurring }: ExecutorState): ReadonlyMap<string, Role> {
  const unwell = new Set([
    ...running.filter(({ operation }) => operation === 'stop').map(({ resource }) => resource),
    ...Object.values(recurring).flatMap(({ resource, lastRc }) => (HEALTHY.includes(String(lastRc)) ? [] : resource)),
  ]);
  const roles = new Map<string, Role>();
  for (const [key, { parameters, operations }] of Object.entries(history)) {
    if (!parameters || unwell.has(key)) continue;
    const last = operations[`${key}_last_0`]?.attributes;
    const hasMigratedHere = last?.operation !== 'start' && `${key}_migrate_from_0` in operations;
    if (hasMigratedHere || HEALTHY.includes(last?.['rc-code'] ?? ''))
      roles.set(primitiveId(key), last?.operation === 'promote' || last?.['rc-code'] === '8' ? 'promoted' : 'started');
  }
  return roles;
}

/** The role in which a primitive runs on a machine; null unless it is started, healthy and not being stopped. */
export function roleOn({ power, pacemaker }: Machine, id: string): Role | null {
  if (power !== 'running' || !pacemaker) return null;
  const roles = rolesCache.get(pacemaker.executor) ?? rolesOf(pacemaker.executor);
  rolesCache.set(pacemaker.executor, roles);
  return roles.get(id) ?? null;
}

/** Whether every primitive of a service runs on a machine, and one of them is promoted if it can be. */
export function runsOn(machine: Machine, { kind, primitives }: Service): boolean {
  const roles = primitives.map(({ id }) => roleOn(machine, id));
  return !roles.includes(null) && (kind !== 'promotable' || roles.includes('promoted'));
}

/** The first primitive of a service with a failure on record on a machine. */
export function failedOn(machine: Machine, { primitives }: Service): Primitive | undefined {
  return primitives.find(({ id }) =>
    Object.entries(machine.pacemaker?.executor.history ?? {}).some(([key, { operations }]) => {
      const failure = operations[`${key}_last_failure_0`]?.attributes;
      // A probe that finds the resource running is recorded there too.
      return primitiveId(key) === id && failure !== undefined && !HEALTHY.includes(failure['rc-code'] ?? '');
    }),
  );
}
