import { notSimulated } from '../../../kernel/support';
import { refreshAttributes, setAttribute, setDampening } from '../../../pacemaker/attributes/attributes';
import { attributeOf, attributesOf, knownNodes, wasDeleted } from '../../../pacemaker/attributes/table';
import { mayUseCluster } from '../../../pacemaker/cib/live';
import { hasPacemaker, type PacemakerMachine } from '../../../pacemaker/peers';
import { parseMilliseconds } from '../../../pacemaker/scheduler/values/interval';
import type { Program } from '../../../shell/process';
import type { World } from '../../../world/world';
import { harmless, optionList, unsimulated } from '../../kit/options';
import { matchesPattern } from './attribute-pattern';
import { xml } from './output';
import { defineTool, EX, type Tool, ToolError } from './tool';

/** A new value: a number is added for `++` and `+=n`. */
function expand(value: string, present: string | undefined): string {
  const found = /^\w*(\+\+|\+=(\d+))$/.exec(value);
  if (!found) return value;
  return String((Number.parseInt(present ?? '0', 10) || 0) + (found[2] === undefined ? 1 : Number(found[2])));
}

const isKnown = (manager: PacemakerMachine, name: string) =>
  knownNodes(manager).some((node) => attributeOf(manager, node, name) || wasDeleted(manager, node, name));

function query(tool: Tool, name: string, node: string | null): number {
  const { machine } = tool.process;
  if (!hasPacemaker(machine)) return EX.disconnected;
  const rows = knownNodes(machine).flatMap((host) => {
    const value = attributeOf(machine, host, name)?.value ?? (wasDeleted(machine, host, name) ? '' : undefined);
    return value === undefined || (node !== null && host !== node) ? [] : [{ host, value }];
  });
  const facts = tool.release.liveTools.attrdUpdater;
  if (rows.length === 0 && node !== null && facts.reportsUnset && isKnown(machine, name))
    rows.push({ host: node, value: '' });
  if (rows.length === 0) throw new ToolError(`Could not query value of ${name}: attribute does not exist`, EX.config);
  for (const { host, value } of rows)
    tool.item(`name="${name}" host="${host}" value="${value}"`, () => xml('attribute', facts.xml(name, host, value)));
  return EX.ok;
}

function update(world: World, manager: PacemakerMachine, { args }: Tool, node: string, name: string): void {
  const delayMs = parseMilliseconds(args.value('delay')) ?? undefined;
  if (!args.has('update-delay')) {
    const given = args.value('update') ?? args.value('update-both') ?? '';
    const value = args.has('delete') ? null : expand(given, attributeOf(manager, node, name)?.value);
    setAttribute(world, manager.name, node, name, value, { isPrivate: args.has('private'), delayMs });
  }
  if (delayMs !== undefined && (args.has('update-delay') || args.has('update-both')))
    setDampening(world, manager, name, delayMs);
}

/** `--pattern` stands for the attributes that the manager already knows, on any node. */
function namesMeant({ args }: Tool, manager: PacemakerMachine, name: string): string[] {
  if (args.has('name')) return [name];
  const known = knownNodes(manager).flatMap((node) => attributesOf(manager, node).map(([each]) => each));
  return [...new Set(known)].filter((each) => matchesPattern(name, each));
}

function changeText({ args }: Tool): string {
  const value = args.value('update') ?? args.value('update-both');
  return `${args.value('name') ?? args.value('pattern') ?? '(null)'}=${value ?? '(null)'}`;
}

/** `attrd_updater`: transient node attributes by way of the attribute manager. */
export const attrdUpdater: Program = defineTool({
  name: 'attrd_updater',
  helpGroups: 'required command additional',
  purpose: 'Queries and updates transient node attributes.',
  formatted: true,
  options: optionList(
    '-n, --name=NAME  Name of the attribute',
    '-U, --update=VALUE  Set it',
    '-B, --update-both=VALUE  Set it and its delay',
    '-Y, --update-delay  Set its delay',
    '-Q, --query  Print it',
    '-D, --delete  Remove it',
    '-R, --refresh  Write all attributes again',
    '-d, --delay=SECONDS  Time before it is written',
    unsimulated('-s, --set=SET'),
    '-N, --node=NODE  Of this node',
    '-A, --all  Of all nodes',
    harmless('-l, --lifetime=VALUE'),
    '-p, --private  Not in the CIB',
  ),
  run(tool) {
    const { args, process } = tool;
    const { machine } = process;
    const facts = tool.release.liveTools.attrdUpdater;
    const name = args.value('name') ?? args.value('pattern');
    if (name === undefined && !args.has('refresh')) {
      if (facts.noName) throw new ToolError(facts.noName, EX.usage);
      tool.complain(tool.usage);
      return EX.usage;
    }
    const isAlone = machine.pacemaker?.remote && !machine.pacemaker.cib;
    const isRunning = hasPacemaker(machine) && !isAlone;
    if (!isRunning || !mayUseCluster(machine, process.credentials))
      throw new ToolError(...facts.unreachable(args.has('query') ? null : changeText(tool), isRunning));
    // The option counts only for a new attribute.
    if (args.has('utilization') && name !== undefined && !isKnown(machine, name))
      throw new ToolError(notSimulated('option --utilization', 'pcs node utilization'), EX.error);
    const node = args.value('node') ?? machine.pacemaker.nodeName;
    if (name !== undefined && args.has('query'))
      return query(tool, name, args.has('all') || (facts.queriesAll && !args.has('node')) ? null : node);
    if ((args.has('update-both') || args.has('update-delay')) && !args.has('delay'))
      tool.print(`Warning: '${args.has('update-both') ? 'B' : 'Y'}' command given without required --delay\n`);
    process.transact((world, manager) => {
      if (!hasPacemaker(manager)) return;
      if (name === undefined || args.has('refresh')) refreshAttributes(world, manager);
      else for (const each of namesMeant(tool, manager, name)) update(world, manager, tool, node, each);
    });
    return EX.ok;
  },
});
