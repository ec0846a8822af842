import type { Cluster } from '../../../../pacemaker/scheduler/model/cluster';
import type { Node, Resource } from '../../../../pacemaker/scheduler/model/resource';
import { activeNodes, isActive, isPromotable } from '../../../../pacemaker/scheduler/model/tree';
import type { Element } from '../../../../world/xml';
import { xml } from '../output';
import { EX } from '../tool';
import { isUnhealthy, isUnmanaged, lockedTo, unhealthyLine } from './check';
import { type Context, fail } from './context';

/** Why resources run or don't: one with -r, those of a node with -N, or all. */
export function why(context: Context): number {
  const { tool, resource, id, cluster } = context;
  const name = tool.args.value('node');
  const node = name === undefined ? null : (cluster.node(name) ?? null);
  if (name !== undefined && !node) fail(`Node '${name}' not found`, EX.noSuch);
  if (resource) {
    const running = node ? activeNodes(resource).includes(node) : isActive(resource);
    if (tool.isXml) {
      const facts = node ? { running_on: running ? node.name : undefined } : { running: String(running) };
      tool.elements.push(xml('reason', facts, [checkXml(cluster, resource, node)]));
    } else tool.print(reasonText(cluster, resource, id, running, node));
    return EX.ok;
  }
  const listed = node ? node.active : cluster.resources.filter((top) => top.meta.get('internal_rsc') !== 'true');
  if (tool.isXml) {
    const elements = listed.map((each) => {
      const running = node !== null || isActive(each);
      return xml('resource', { id: each.id, running: String(running), host: node?.name }, [
        checkXml(cluster, each, node),
      ]);
    });
    tool.elements.push(xml('reason', {}, [xml('resources', {}, elements)]));
    return EX.ok;
  }
  for (const each of listed) tool.print(reasonText(cluster, each, each.id, node !== null || isActive(each), node));
  return EX.ok;
}

/** Whether the resource is told to stay stopped, isn't managed, or waits for a node. Its outermost parent is named. */
function reasonsOf({ release }: Cluster, resource: Resource) {
  const { top } = resource;
  const { explainsMembers } = release.tools.resource;
  const asked = explainsMembers ? resource : top;
  const role = asked.meta.get('target-role')?.toLowerCase();
  return {
    id: top.id,
    stopped: role === 'stopped',
    unpromotable: explainsMembers && isPromotable(top) && role === 'unpromoted',
    unmanaged: isUnmanaged(asked),
    lock: lockedTo(resource),
  };
}

function checkXml(cluster: Cluster, resource: Resource, node: Node | null): Element {
  const { id, stopped, unpromotable, unmanaged, lock } = reasonsOf(cluster, resource);
  return xml('check', {
    id,
    remain_stopped: stopped ? 'true' : undefined,
    promotable: unpromotable ? 'false' : undefined,
    unmanaged: unmanaged ? 'true' : undefined,
    'locked-to': lock ?? undefined,
    unhealthy: isUnhealthy(cluster, node) ? 'true' : undefined,
  });
}

function reasonText(cluster: Cluster, resource: Resource, id: string, running: boolean, node: Node | null): string {
  const reasons = reasonsOf(cluster, resource);
  const shown =
    resource.top === resource
      ? resource.id
      : resource.unique
        ? resource.id
        : resource.instance === null
          ? id
          : resource.id;
  let text = `Resource ${shown} is ${running ? '' : 'not '}running${node ? ` on host ${node.name}` : ''}\n`;
  if (reasons.stopped) text += `Configuration specifies '${reasons.id}' should remain stopped\n`;
  if (reasons.unpromotable) text += `Configuration specifies '${reasons.id}' should not be promoted\n`;
  if (reasons.unmanaged) text += `Configuration prevents cluster from stopping or starting unmanaged '${reasons.id}'\n`;
  if (reasons.lock !== null) text += `'${reasons.id}' is locked to node ${reasons.lock} due to shutdown\n`;
  if (isUnhealthy(cluster, node)) text += `${unhealthyLine(cluster, resource)}\n`;
  return text;
}
