import { notSimulated } from '../../../../kernel/support';
import { CibError } from '../../../../pacemaker/cib/errors';
import { readInterval } from '../../../../pacemaker/scheduler/values/interval';
import type { Program } from '../../../../shell/process';
import { element } from '../../../../xml/new';
import { defineTool, EX, type Tool, ToolError } from '../tool';
import { listAgents, listAlternatives, listProviders, listStandards, showMetadata } from './agents';
import { fail, openContext } from './context';
import { FORCED, force, forceAgent } from './force';
import { list, listOperations, listRaw, locate, queryXml } from './lists';
import { COMMANDS, OPTIONS } from './options';
import { waitForCluster } from './wait';

/** Commands that don't look at the CIB. */
async function withoutCib(tool: Tool, command: string): Promise<number | null> {
  switch (command) {
    case 'list-standards':
      return listStandards(tool);
    case 'list-ocf-providers':
      return listProviders(tool);
    case 'list-ocf-alternatives':
      return listAlternatives(tool);
    case 'list-agents':
      return listAgents(tool);
    case 'show-metadata':
      return showMetadata(tool);
    case 'wait':
      return waitForCluster(tool);
    case 'list-options':
      return listOptions(tool);
    case 'delete':
      return tool.release.tools.resource.deletesBlindly && tool.args.has('resource') ? deleteResource(tool) : null;
    default:
      return null;
  }
}

async function listOptions(tool: Tool): Promise<number> {
  const type = tool.args.value('list-options');
  if ((type !== 'primitive' && type !== 'fencing') || !tool.release.optionLists)
    throw new ToolError('Error parsing option --list-options', EX.usage);
  return (await import('../list-options')).listOptions(tool, (await tool.release.optionLists())[type]);
}

function deleteResource(tool: Tool): number {
  const id = tool.args.value('resource') ?? '';
  const type = tool.args.value('resource-type');
  if (type === undefined) {
    const message = 'You need to specify a resource type with -t';
    if (tool.release.tools.resource.deletesBlindly) throw new ToolError(message, EX.usage);
    fail(message, EX.noSuch);
  }
  try {
    tool.change({ kind: 'delete', section: 'resources', input: element(type, { id }) });
  } catch (error) {
    if (!(error instanceof CibError) || !tool.release.tools.resource.deletesBlindly) throw error;
    fail(`Could not delete resource ${id}: ${error.message}`, error.status);
  }
  return EX.ok;
}

const OPTIONAL_RESOURCE = [
  'list',
  'list-raw',
  'list-operations',
  'list-all-operations',
  'why',
  'cleanup',
  'refresh',
  'list-cts',
];

/** Where a unique instance must be named with its number. */
const EXACT = ['why', 'constraints', 'stack', 'locate', 'ban', 'move', 'clear', 'digests'];

/** What can't be done to one instance of an anonymous clone. */
const WHOLE = ['ban', 'move', 'clear'];

async function withCib(tool: Tool, command: string): Promise<number> {
  const optional = OPTIONAL_RESOURCE.includes(command) || (command === 'clear' && tool.args.has('expired'));
  const context = openContext(tool, !optional, EXACT.includes(command));
  const { id, resource } = context;
  if (WHOLE.includes(command) && /:\d+$/.test(id) && resource?.top.kind === 'clone' && !resource.unique)
    fail(`Cannot operate on clone resource instance '${id}'`, 2);
  if (tool.args.has('element') && command.endsWith('-parameter'))
    return (await import('./element')).editElement(context, command);
  switch (command) {
    case 'list':
      return list(context);
    case 'list-raw':
      return listRaw(context);
    case 'list-operations':
    case 'list-all-operations':
      return listOperations(context);
    case 'locate':
      return locate(context);
    case 'query-xml':
    case 'query-xml-raw':
      return queryXml(context, command === 'query-xml-raw');
    case 'get-parameter':
      return (await import('./parameters')).getParameter(context);
    case 'get-property':
      return (await import('./parameters')).getProperty(context);
    case 'set-property':
      return (await import('./parameters')).setProperty(context);
    case 'set-parameter':
      return (await import('./parameters')).setParameter(context);
    case 'delete-parameter':
      return (await import('./parameters')).deleteParameter(context);
    case 'constraints':
    case 'stack':
      return (await import('./constraints')).showConstraints(
        context,
        command === 'stack' || tool.args.has('recursive'),
      );
    case 'why':
      return (await import('./why')).why(context);
    case 'move':
      return (await import('./move')).move(context);
    case 'ban':
      return (await import('./move')).ban(context);
    case 'clear':
      return (await import('./move')).clear(context);
    case 'cleanup':
    case 'refresh':
      return (await import('./cleanup')).cleanUp(context, command === 'refresh');
    case 'restart':
      return (await import('./restart')).restart(context);
    case 'force-start':
    case 'force-stop':
    case 'force-promote':
    case 'force-demote':
    case 'force-check':
    case 'validate':
      return force(context, command);
    case 'fail':
      return (await import('./fail')).failResource(context);
    case 'digests':
      return (await import('./digests')).showDigests(context);
    case 'delete':
      return deleteResource(tool);
    default:
      tool.error(notSimulated(`option --${command}`));
      return EX.usage;
  }
}

/** `crm_resource`: everything about resources. */
export const crmResource: Program = defineTool({
  name: 'crm_resource',
  helpGroups: 'queries commands locations advanced additional',
  purpose: 'Queries and changes resources.',
  formatted: true,
  options: OPTIONS,
  async run(tool) {
    const { args } = tool;
    const command = args.given.findLast((option) => COMMANDS.includes(option.key))?.key ?? 'list';
    if (args.operands.length > 0 && !FORCED.includes(command) && command !== 'digests') {
      const stray = args.operands.map((word, at, all) => `[${at + 1} of ${all.length}] ${word}\n`);
      tool.error(`non-option ARGV-elements:\n${stray.join('')}`);
      return EX.usage;
    }
    if (tool.release.tools.resource.checksTimeout && readInterval(args.value('timeout') ?? '0') === null)
      throw new ToolError('Error parsing option -T', EX.usage);
    const byAgent = ['class', 'agent', 'provider'].some((name) => args.has(name));
    if (byAgent && args.has('resource')) {
      tool.error('--resource cannot be used with --class, --agent, and --provider');
      return EX.usage;
    }
    if (byAgent && !FORCED.includes(command)) {
      tool.error('--class, --agent, and --provider can only be used with --validate and --force-*');
      return EX.usage;
    }
    if (byAgent) return forceAgent(tool, command);
    return (await withoutCib(tool, command)) ?? withCib(tool, command);
  },
});
