import type { Element } from '../../../../world/xml';
import { parseXml } from '../../../../xml/parse';
import { childNamed, walk } from '../../../../xml/walk';
import { plural } from '../../../kit/text';
import { waitForIdle, waitSilently } from '../cib/live';
import type { Pcs } from '../context';
import { runCrm } from '../crm';
import { LibraryError } from '../errors';
import { compareText, error, info, quoteList } from '../reports';

/** Nodes on which a resource runs, by what it is there: `running`, `promoted`, `unpromoted`. */
export type Whereabouts = ReadonlyMap<string, string[]>;

/** The status from which `whereaboutsIn` reads. */
export const MON_STATUS = ['crm_mon', '--one-shot', '--inactive', '--output-as', 'xml'];

/** Nodes on which a resource runs, by what it is there. */
export async function whereRunning(pcs: Pcs, id: string): Promise<Whereabouts> {
  const { status, stdout } = await runCrm(pcs, MON_STATUS);
  return status === 0 ? whereaboutsIn(stdout, id) : new Map();
}

export function whereaboutsIn(status: string, id: string): Whereabouts {
  const found = new Map<string, string[]>();
  const resources = childNamed(parseXml(status), 'resources');
  const own = resources ? [...walk(resources)].filter((element) => isNamed(element, id)) : [];
  for (const resource of own.flatMap(workingPrimitives)) {
    const role =
      resource.attributes.role === 'Promoted'
        ? 'promoted'
        : resource.attributes.role === 'Unpromoted'
          ? 'unpromoted'
          : 'running';
    for (const node of resource.children) {
      if (node.name !== 'node') continue;
      const nodes = found.get(role) ?? [];
      const name = node.attributes.name ?? '';
      if (!nodes.includes(name)) found.set(role, [...nodes, name]);
    }
  }
  return found;
}

/** For pcs a failed resource runs nowhere, and a group runs only where its last member does. */
function workingPrimitives(element: Element): Element[] {
  if (element.name === 'resource') return element.attributes.failed === 'true' ? [] : [element];
  return (element.name === 'group' ? element.children.slice(-1) : element.children).flatMap(workingPrimitives);
}

function isNamed({ attributes }: Element, id: string): boolean {
  return attributes.id === id || attributes.id?.replace(/:\d+$/, '') === id;
}

/** Whether a resource is where it should be, given the nodes on which it runs; those of unpromoted instances don't count. */
export type Expectation = boolean | null | ((nodes: readonly string[]) => boolean);

/**
 * Waits until the cluster is idle and says where the resources run. `wanted` says whether (or where) they should: where
 * they don't do so, that is an error.
 */
export async function waitAndReport(
  pcs: Pcs,
  seconds: number,
  ids: readonly string[],
  wanted: Expectation,
): Promise<void> {
  await waitForIdle(pcs, seconds);
  for (const id of ids) {
    const roles = await whereRunning(pcs, id);
    const report = isMet(wanted, roles) ? info : error;
    const parts = byRole(roles, quoteList);
    pcs.report(report(`resource '${id}' is ${parts.length === 0 ? 'not running on any node' : parts.join('; ')}`));
  }
  if (pcs.hasErrors) throw new LibraryError();
}

function isMet(wanted: Expectation, roles: Whereabouts): boolean {
  if (typeof wanted !== 'function') return wanted === null || roles.size > 0 === wanted;
  return wanted(active(roles));
}

/** Nodes on which it doesn't only stand by. */
function active(roles: Whereabouts): string[] {
  return [...(roles.get('running') ?? []), ...(roles.get('promoted') ?? [])];
}

/** Whether a resource is active on none of the nodes on which it was `before`. */
export function hasLeft(before: Whereabouts, nodes: readonly string[]): boolean {
  return !active(before).some((node) => nodes.includes(node));
}

/** The nodes on which a resource has a role that it didn't have there `before`. */
export function arrivals(before: Whereabouts, after: Whereabouts): string[] {
  return [...after].flatMap(([role, nodes]) => nodes.filter((node) => !before.get(role)?.includes(node)));
}

/** `running on node …`, `promoted on nodes …`: a part for each role. */
function byRole(roles: Whereabouts, list: (names: readonly string[]) => string): string[] {
  return [...roles]
    .sort(([first], [second]) => compareText(first, second))
    .map(([role, nodes]) => `${role} on ${plural(nodes, 'node')} ${list(nodes)}`);
}

/** What the older commands do for `--wait`: they don't tell that they wait, and where the resource runs is no error. */
export async function waitAndTell(pcs: Pcs, seconds: number, id: string): Promise<void> {
  await waitSilently(pcs, seconds);
  const parts = byRole(await whereRunning(pcs, id), (nodes) => [...nodes].sort(compareText).join(', '));
  pcs.note(`Resource '${id}' is ${parts.length === 0 ? 'not running on any node' : `${parts.join('; ')}.`}`);
}
