/** What a healthy world has, read from the world itself so that a new start needs no description. */
import { weakMemoize } from '../../../src/kernel/memoize';
import type { Machine } from '../../../src/world/machine';
import type { World } from '../../../src/world/world';
import type { Element } from '../../../src/world/xml';
import { descendant } from '../../../src/xml/walk';

export interface Member {
  readonly machine: string;
  /** Its name in Pacemaker, unless it only serves the cluster or runs keepalived. */
  readonly node?: string;
  readonly nics: readonly { readonly name: string; readonly network: string }[];
  /** The daemons that it runs for the cluster, in the order in which they start. */
  readonly units: readonly string[];
  /** The top-level resources of its cluster. */
  readonly resources: readonly string[];
  readonly primitives: readonly string[];
  readonly iscsiSessions: number;
}

const UNITS = ['corosync-qnetd', 'iscsid', 'multipathd', 'corosync', 'corosync-qdevice', 'pacemaker', 'keepalived'];

export const isActive = ({ units }: Machine, unit: string): boolean => units[`${unit}.service`]?.active === 'active';

export const elementsNamed = (element: Element, name: string): Element[] =>
  element.children.flatMap((child) => (child.name === name ? child : elementsNamed(child, name)));

const idsOf = (elements: readonly Element[]) => elements.flatMap(({ attributes }) => attributes.id ?? []);

function memberOf(machine: Machine): Member {
  const cib = machine.pacemaker?.cib;
  const resources = cib && descendant(cib, 'configuration', 'resources');
  const units = machine.keepalived ? ['haproxy', ...UNITS] : UNITS;
  return {
    machine: machine.name,
    node: machine.pacemaker?.nodeName,
    nics: machine.network.nics.flatMap(({ name, network }) => (network ? { name, network } : [])),
    units: units.filter((unit) => isActive(machine, unit)),
    iscsiSessions: machine.iscsi?.sessions.length ?? 0,
    resources: idsOf(resources?.children ?? []),
    primitives: resources ? idsOf(elementsNamed(resources, 'primitive')) : [],
  };
}

/** The nodes and the machines that they depend on. Clients and the hypervisor are left alone. */
export const membersOf = weakMemoize((world: World): readonly Member[] =>
  Object.values(world.machines)
    .filter(({ pacemaker, keepalived, qnetd, lio, booth }) => pacemaker ?? keepalived ?? qnetd ?? lio ?? booth)
    .map(memberOf),
);
