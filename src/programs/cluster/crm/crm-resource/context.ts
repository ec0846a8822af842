import { CibError } from '../../../../pacemaker/cib/errors';
import type { Cluster } from '../../../../pacemaker/scheduler/model/cluster';
import type { Resource } from '../../../../pacemaker/scheduler/model/resource';
import { readStatus } from '../../../../pacemaker/scheduler/state';
import type { Element } from '../../../../world/xml';
import { exitText } from '../exit-codes';
import { printMessages } from '../messages';
import { EX, type Tool, ToolError } from '../tool';

/** What one run of crm_resource works with. */
export interface Context {
  tool: Tool;
  cluster: Cluster;
  /** The resource named by -r. */
  resource: Resource | null;
  /** As it was named. */
  id: string;
}

/** Ends the tool as it ends after errors: the message, then what the exit status means. */
export function fail(message: string, status: number): never {
  const tail = `Error performing operation: ${exitText(status)}`;
  throw new ToolError(message === '' ? tail : `${message}\n${tail}`, status);
}

/** Reads the CIB and finds the resource that -r names. */
export function openContext(tool: Tool, needsResource: boolean, exact = false): Context {
  let cluster: Cluster;
  try {
    cluster = readStatus(tool.modernize(tool.readCib()), tool.now, { release: tool.release });
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    if (error.code === 'EACCES') {
      if (tool.release.tools.resource.reportsDenial) tool.report(`Could not obtain the current CIB: ${error.message}`);
      return fail('', error.status);
    }
    return fail(`Could not connect to the CIB: ${error.message}`, error.status);
  }
  printMessages(tool, cluster);
  const id = tool.args.value('resource');
  if (id === undefined) {
    if (needsResource) throw new ToolError('Must supply a resource id with -r', EX.usage);
    return { tool, cluster, resource: null, id: '' };
  }
  const resource = findResource(cluster, id, exact);
  // To lists of operations the name is a filter only.
  if (!resource && !tool.args.has('list-operations') && !tool.args.has('list-all-operations'))
    fail(`Resource '${id}' not found`, EX.noSuch);
  return { tool, cluster, resource, id };
}

/** A resource by its id; an instance by the name without number too, one that differs from the others unless `exact`. */
function findResource(cluster: Cluster, id: string, exact: boolean): Resource | null {
  const instances = cluster.instancesOf(id.replace(/:\d+$/, '')).filter(({ unique }) => !(exact && unique));
  const isRecordedSo = (each: Resource) =>
    each.kind === 'primitive' && each.status.histories.some((history) => history.id === id);
  return cluster.resource(id) ?? instances.find((each) => each.baseId === id || isRecordedSo(each)) ?? null;
}

/** Whether the configuration has the resource: an orphan is known by its history alone and can't be given anything. */
export function isConfigured(tool: Tool, resource: Resource): boolean {
  const id = resource.baseId;
  const has = (element: Element): boolean =>
    element.attributes.id === id || element.children.some((child) => has(child));
  return tool.readCib().children.some((section) => section.name === 'configuration' && has(section));
}
