/** Commands that several cures share. */
import type { ConfiguredOperation, Primitive } from '../../pacemaker/scheduler/model/resource';
import { isPromotable } from '../../pacemaker/scheduler/model/tree';
import type { Configuration } from '../facts/relations';

/** `holder` is a resource's id, or `rsc_defaults`. */
export const setMeta = (holder: string, assignment: string): string =>
  `pcs resource ${holder === 'rsc_defaults' ? 'defaults update' : `meta ${holder}`} ${assignment}`;

/** `pcs resource update` would drop the operation's other settings. */
export const setOnOperation = (operation: ConfiguredOperation | null, name: string, value: string): string =>
  operation
    ? `cibadmin --modify --xml-text '<op id="${operation.xml.attributes.id}" ${name}="${value}"/>'`
    : `pcs resource op defaults update ${name}=${value}`;

/** Lets a resource onto nodes. If no ban keeps it off them, the cluster is opt-in: by mistake, if nothing has opted in. */
export function admit({ cluster }: Configuration, id: string, bans: string[], nodes: string[]): string {
  if (bans.length > 0) return `pcs constraint delete ${[...new Set(bans)].join(' ')}`;
  return cluster.constraints.locations.some(({ scores }) => [...scores.values()].some((score) => score >= 0))
    ? `pcs constraint location ${id} prefers ${nodes.map((node) => `${node}=0`).join(' ')}`
    : 'pcs property set symmetric-cluster=true';
}

export const orderAfter = (user: Primitive, provider: Primitive): string =>
  user.top === provider.top
    ? `pcs resource group add ${user.parent?.baseId} ${provider.baseId} --before ${user.baseId}`
    : `pcs constraint order ${isPromotable(provider) ? 'promote ' : ''}${provider.top.baseId} then start ${user.top.baseId}`;

export const colocateWith = (user: Primitive, provider: Primitive): string =>
  `pcs constraint colocation add ${user.top.baseId} with ${isPromotable(provider) ? 'Promoted ' : ''}${provider.top.baseId}`;

/** corosync reads its quorum options only when it starts. */
export const whileStopped = (command: string): string =>
  `pcs cluster stop --all && ${command} && pcs cluster start --all --wait=120`;
