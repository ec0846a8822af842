import type { Node, Resource } from '../scheduler/model/resource';
import { Role } from '../scheduler/model/role';
import { isActive } from '../scheduler/model/tree';
import { agentName } from './agent-name';

/** Options of the brief resource listing (`crm_mon --brief`). */
interface BriefOptions {
  /** Also lists agents with no active resource, and shows each count with its total. */
  inactive: boolean;
  /**
   * Omits node names, for a listing below a node. Like crm_mon, it still prints a line for every node on which a
   * resource is active.
   */
  unnamed?: boolean;
  only?: (node: Node) => boolean;
}

/** Primitives counted by agent and node: `1/2	(ocf:pacemaker:Dummy):	Active node1`. */
export function briefLines(resources: readonly Resource[], options: BriefOptions): string[] {
  const agents = new Map<string, { total: number; nodes: Map<string, number> }>();
  for (const resource of resources) {
    if (resource.kind !== 'primitive') continue;
    if (resource.orphan && resource.status.role === Role.Stopped) continue;
    const agent = agentName(resource.agent);
    const counts = agents.get(agent) ?? { total: 0, nodes: new Map<string, number>() };
    agents.set(agent, counts);
    counts.total++;
    if (!isActive(resource)) continue;
    for (const node of resource.status.activeOn) {
      if (options.only && !options.only(node)) continue;
      counts.nodes.set(node.name, (counts.nodes.get(node.name) ?? 0) + 1);
    }
  }
  const lines: string[] = [];
  for (const agent of [...agents.keys()].sort()) {
    const { total, nodes } = agents.get(agent) as { total: number; nodes: Map<string, number> };
    const of = options.inactive ? `/${total}` : '';
    for (const name of [...nodes.keys()].sort())
      lines.push(`${nodes.get(name)}${of}\t(${agent}):\tActive ${options.unnamed ? '' : name}`);
    if (nodes.size === 0 && options.inactive) lines.push(`0${of}\t(${agent}):\tActive`);
  }
  return lines;
}
