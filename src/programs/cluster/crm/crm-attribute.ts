import { setAttribute } from '../../../pacemaker/attributes/attributes';
import { CibError } from '../../../pacemaker/cib/errors';
import type { Program } from '../../../shell/process';
import type { Element } from '../../../world/xml';
import { optionList, unsimulated } from '../../kit/options';
import { matchesPattern } from './attribute-pattern';
import {
  type AttributeFilter,
  type AttributeScope,
  defaultSet,
  dropAttribute,
  type FoundAttribute,
  findAttributes,
  storeAttribute,
} from './attribute-store';
import { localNode, nodeUuid } from './local-node';
import { xml } from './output';
import { defineTool, EX, type Tool, ToolError } from './tool';

const OPTIONS = optionList(
  '-i, --id=XML_ID  The nvpair with this id',
  '-n, --name=NAME  Name of the attribute or option',
  'name: --attr-name=VALUE',
  'id: --attr-id=VALUE',
  'update: --attr-value=VALUE',
  '-P, --pattern=PATTERN  All names that match',
  '-p, --promotion[=RESOURCE]  Promotion score of a resource',
  '-s, --set-name=NAME  Id of the set',
  '-D, --delete  Remove it',
  '-G, --query  Print it',
  'query: --get-value',
  '-v, --update=VALUE  Set it',
  '-d, --default=VALUE  Printed if it is not set',
  '-l, --lifetime=LIFETIME  reboot or forever',
  "-N, --node=NODE  A node's attribute",
  'node: -U, --node-uname=VALUE',
  '-t, --type=SECTION  Section of the CIB',
  "-z, --utilization  A node's utilization",
  '-q, --quiet  The value only',
  unsimulated('-!, --inhibit-policy-engine'),
);

/** The section that type, lifetime and node amount to. */
function scopeOf(tool: Tool): string {
  const { args } = tool;
  const type = args.value('type');
  const lifetime = args.value('lifetime');
  if (args.given.some((option) => option.key === 'promotion')) return 'status';
  if (type === 'forever' || type === 'reboot') return type === 'reboot' ? 'status' : 'nodes';
  if (type !== undefined) return type === 'nodes' && lifetime === 'reboot' ? 'status' : type;
  if (lifetime !== undefined) return lifetime === 'reboot' || lifetime === 'status' ? 'status' : 'nodes';
  return args.has('node') || args.has('utilization') ? 'nodes' : 'crm_config';
}

/** The name that is asked for; a promotion score is called after its resource. */
function nameOf(tool: Tool): string | undefined {
  const promotion = tool.args.given.findLast((option) => option.key === 'promotion');
  if (!promotion) return tool.args.value('name');
  const resource = promotion.value ?? tool.process.env.OCF_RESOURCE_INSTANCE;
  if (resource === undefined || resource === '')
    throw new ToolError(
      '-p/--promotion must be called from an OCF resource agent or with a resource ID specified',
      EX.usage,
    );
  return `master-${resource}`;
}

interface Request {
  command: 'query' | 'update' | 'delete';
  where: AttributeScope;
  filter: AttributeFilter;
  node: string | null;
  /** Goes through the attribute manager. */
  throughManager: boolean;
}

function readRequest(tool: Tool, cib: Element): Request {
  const { args } = tool;
  const command = args.has('update') ? 'update' : args.has('delete') ? 'delete' : 'query';
  const scope = scopeOf(tool);
  const isClusterWide = ['crm_config', 'rsc_defaults', 'tickets'].includes(scope);
  const node = isClusterWide ? null : (args.value('node') ?? localNode(tool));
  const uuid = node === null ? null : nodeUuid(cib, node);
  if (!isClusterWide && !['nodes', 'status', 'op_defaults'].includes(scope))
    throw new ToolError('Error performing operation: No message of desired type', 76);
  const name = nameOf(tool);
  const pattern = args.value('pattern');
  if (command === 'delete' && name === undefined && pattern === undefined)
    throw new ToolError('Error: must specify attribute name or pattern to delete', EX.usage);
  if (command === 'update' && name === undefined && pattern === undefined)
    throw new ToolError('Error: must specify attribute name or pattern to update', EX.usage);
  if (
    pattern !== undefined &&
    command !== 'query' &&
    scope !== 'status' &&
    !tool.release.tools.attribute.patternsAnywhere
  )
    throw new ToolError('Error: pattern can only be used with query, or with till-reboot update or delete', EX.usage);
  return {
    command,
    where: { scope, uuid, utilization: args.has('utilization') },
    filter: { name, id: args.value('id'), set: args.value('set-name') },
    node,
    throughManager: tool.isLive && scope === 'status' && command !== 'query',
  };
}

function show(tool: Tool, scope: string, attribute: { name: string; value: string }): void {
  const id = tool.args.value('id');
  if (tool.args.has('quiet') && !tool.isXml) tool.print(`${attribute.value}\n`);
  else
    tool.item(tool.release.tools.attribute.line(scope, id, `name=${attribute.name} value=${attribute.value}`), () =>
      xml('attribute', { name: attribute.name, value: attribute.value, scope, id }),
    );
}

function query(tool: Tool, cib: Element, request: Request): number {
  const { where, filter } = request;
  const pattern = tool.args.value('pattern');
  const found = findAttributes(cib, where, pattern === undefined ? filter : { ...filter, name: undefined });
  // A pattern stands in for the name; it may match nothing, as long as there is anything to match.
  const name = pattern ?? filter.name;
  if (found.length === 0) {
    const otherwise = tool.args.value('default');
    if (otherwise === undefined || name === undefined) throw new CibError('ENXIO');
    show(tool, where.scope, { name, value: otherwise });
    return EX.ok;
  }
  if (pattern !== undefined) {
    for (const attribute of found) if (matchesPattern(pattern, attribute.name)) show(tool, where.scope, attribute);
    return EX.ok;
  }
  for (const attribute of found) show(tool, where.scope, attribute);
  return EX.ok;
}

/** Several sets have the name: the user must say which one. */
function listMatches(tool: Tool, name: string, found: readonly FoundAttribute[]): void {
  tool.print(`Multiple attributes match name=${name}\n`);
  for (const each of found) tool.print(`  Value: ${each.value} \t(id=${each.id})\n`);
}

function matching(tool: Tool, cib: Element, request: Request): FoundAttribute[] {
  const pattern = tool.args.value('pattern');
  if (pattern === undefined) return findAttributes(cib, request.where, request.filter);
  const all = findAttributes(cib, request.where, { ...request.filter, name: undefined });
  return all.filter((attribute) => matchesPattern(pattern, attribute.name));
}

/** Changes of a running cluster's transient attributes. */
function manage(tool: Tool, cib: Element, request: Request, value: string | null): number {
  const { process } = tool;
  const names = tool.args.has('pattern')
    ? matching(tool, cib, request).map((attribute) => attribute.name)
    : [request.filter.name ?? ''];
  process.transact((world) => {
    for (const name of names) setAttribute(world, process.machineName, request.node ?? '', name, value);
  });
  return EX.ok;
}

function update(tool: Tool, cib: Element, request: Request): number {
  const value = tool.args.value('update') ?? '';
  if (request.throughManager) return manage(tool, cib, request, value);
  const found = matching(tool, cib, request);
  const { name = '' } = request.filter;
  if (tool.args.has('pattern')) {
    if (found.length === 0) throw new CibError('ENXIO');
    for (const each of found) storeAttribute(tool, request.where, each.name, value, {}, each);
    return EX.ok;
  }
  if (found.length > 1) {
    listMatches(tool, name, found);
    throw new ToolError("Please choose from one of the matches below and supply the 'id' with --attr-id", EX.multiple);
  }
  try {
    storeAttribute(tool, request.where, name, value, request.filter, found[0]);
  } catch (error) {
    if (error instanceof CibError) {
      const set = request.filter.set ?? (found[0] ? '<null>' : defaultSet(request.where));
      tool.complain(`Error setting ${name}=${value} (section=${request.where.scope}, set=${set}): ${error.message}\n`);
      if (tool.release.tools.attribute.namesCause)
        throw new ToolError(`Error performing operation: ${error.message}`, error.status);
    }
    throw error;
  }
  return EX.ok;
}

function remove(tool: Tool, cib: Element, request: Request): number {
  if (request.throughManager) return manage(tool, cib, request, null);
  const found = matching(tool, cib, request);
  const { name = '' } = request.filter;
  if (found.length > 1 && !tool.args.has('pattern')) {
    listMatches(tool, name, found);
    return EX.ok;
  }
  for (const each of found) {
    dropAttribute(tool, request.where, each);
    const kind = request.where.scope === 'crm_config' ? 'option' : 'attribute';
    const id = tool.args.has('id') ? '(null)' : each.id;
    tool.inform(`Deleted ${request.where.scope} ${kind}: id=${id} name=${each.name}\n`);
  }
  return EX.ok;
}

/** `crm_attribute`: cluster options and node attributes. */
export const crmAttribute: Program = defineTool({
  name: 'crm_attribute',
  helpGroups: 'selections command additional',
  purpose: 'Queries and changes cluster options and node attributes.',
  formatted: true,
  options: OPTIONS,
  async run(tool) {
    const listed = tool.args.value('list-options');
    if (listed !== undefined && tool.release.optionLists) {
      if (listed !== 'cluster')
        throw new ToolError(`Invalid --list-options value '${listed}'. Allowed values: cluster`, EX.usage);
      return (await import('./list-options')).listOptions(tool, (await tool.release.optionLists()).cluster);
    }
    const lifetime = tool.args.value('lifetime');
    if (lifetime !== undefined && !['reboot', 'forever', 'nodes', 'status'].includes(lifetime)) {
      tool.error('Error performing operation: No message of desired type');
      return 76;
    }
    let cib: Element;
    try {
      cib = tool.readCib();
    } catch (error) {
      if (!(error instanceof CibError) || error.code === 'EACCES') throw error;
      throw new ToolError(`Could not connect to the CIB: ${error.message}`, error.status);
    }
    const request = readRequest(tool, cib);
    if (request.command === 'query') return query(tool, cib, request);
    return request.command === 'update' ? update(tool, cib, request) : remove(tool, cib, request);
  },
});
