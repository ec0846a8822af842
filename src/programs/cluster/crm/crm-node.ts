import { localMembership } from '../../../corosync/membership';
import { entryOf } from '../../../kernel/records';
import { changeCib } from '../../../pacemaker/cib/access';
import { liveCib, mayUseCluster } from '../../../pacemaker/cib/live';
import { hasPacemaker, hostOf, type PacemakerMachine, partition } from '../../../pacemaker/peers';
import type { Program } from '../../../shell/process';
import { descendant } from '../../../xml/walk';
import { optionList } from '../../kit/options';
import { defineTool, EX, type Tool, ToolError } from './tool';

/** The local node's controller; without one the tools can't connect. */
function localController(tool: Tool, command: string): PacemakerMachine {
  const machine = tool.process.machine;
  const running = hasPacemaker(machine) && machine.pacemaker.controller.state !== 'S_STARTING';
  const allowed = mayUseCluster(machine, tool.process.credentials);
  if (!running || !allowed) {
    const reason = running ? 'Permission denied' : 'Connection refused';
    for (const line of tool.release.liveTools.crmNode.unreachable(command, reason, tool.args.value('remove') ?? ''))
      tool.report(line);
    throw new ToolError('', running ? 4 : EX.disconnected);
  }
  return machine;
}

/** Members by node id: those of the membership, and others that the configuration knows. */
function memberLines(tool: Tool, machine: PacemakerMachine): string[] {
  const lines = new Map<number, string>();
  const cib = liveCib(machine);
  const nodes = cib ? descendant(cib, 'configuration', 'nodes') : undefined;
  for (const node of nodes?.children ?? []) {
    const id = Number.parseInt(node.attributes.id ?? '', 10);
    if (!Number.isNaN(id) && node.attributes.type !== 'remote')
      lines.set(id, `${id} ${node.attributes.uname ?? ''} lost`);
  }
  for (const member of localMembership(tool.process.world, machine.name)?.members ?? [])
    lines.set(member.nodeId, `${member.nodeId} ${member.name} member`);
  return [...lines].sort(([first], [second]) => first - second).map(([, line]) => line);
}

function nameForId(machine: PacemakerMachine, id: string): string | undefined {
  if (entryOf(machine.pacemaker.controller.members, id) !== undefined)
    return entryOf(machine.pacemaker.controller.members, id);
  const cib = liveCib(machine);
  const nodes = cib ? descendant(cib, 'configuration', 'nodes') : undefined;
  return nodes?.children.find((node) => node.attributes.id === id)?.attributes.uname;
}

/** Takes a node that isn't there any more out of the configuration and the status. */
function removeNode(tool: Tool, machine: PacemakerMachine, name: string): number {
  tool.process.transact((world) => {
    for (const section of ['nodes', 'status']) {
      const input = { name: section === 'nodes' ? 'node' : 'node_state', attributes: { uname: name }, children: [] };
      changeCib(
        world,
        machine.name,
        { kind: 'live' },
        { ...tool.client, user: tool.process.env.CIB_user ?? tool.client.user },
        { kind: 'delete', section, input },
      );
    }
    for (const peer of partition(world, machine.name)) delete peer.pacemaker.attributes[name];
  });
  return EX.ok;
}

/** `crm_node`: what the local controller knows of nodes. */
export const crmNode: Program = defineTool({
  name: 'crm_node',
  helpGroups: 'commands additional',
  purpose: 'Shows node information of the cluster layer.',
  options: optionList(
    "-i, --cluster-id  This node's id",
    '-l, --list  Every node that the cluster remembers',
    "-n, --name  This node's name",
    '-p, --partition  Members of this partition',
    '-q, --quorum  1 with quorum, 0 without',
    '-N, --name-for-id=ID  Name of the node with this id',
    '-R, --remove=NAME  Forget a stopped node',
    '-f, --force',
    '-Q, --quiet',
  ),
  run(tool) {
    const { args } = tool;
    const command = args.given.findLast((option) => !['force', 'verbose', 'quiet'].includes(option.key));
    if (!command) return noCommand(tool);
    if (command.key === 'remove' && !args.has('force')) return removeNodeUnsafe(tool);
    const local = localController(tool, command.key);
    const machine = hostOf(tool.process.world, local);
    const { pacemaker } = machine;
    switch (command.key) {
      case 'cluster-id':
        tool.print(`${local.pacemaker.nodeId}\n`);
        return EX.ok;
      case 'name':
        tool.print(`${local.pacemaker.nodeName}\n`);
        return EX.ok;
      case 'list':
        for (const line of memberLines(tool, machine)) tool.print(`${line}\n`);
        return EX.ok;
      case 'partition': {
        const members = localMembership(tool.process.world, machine.name)?.members ?? [];
        tool.print(`${tool.release.liveTools.crmNode.partition(members.map(({ name }) => name))}\n`);
        return EX.ok;
      }
      case 'quorum':
        tool.print(`${pacemaker.controller.quorate ? 1 : 0}\n`);
        return pacemaker.controller.quorate ? EX.ok : EX.quorum;
      case 'name-for-id': {
        const name = nameForId(machine, command.value ?? '');
        if (name === undefined) {
          tool.complain(`Node is not known to cluster\n`);
          return EX.noHost;
        }
        tool.print(`${name}\n`);
        return EX.ok;
      }
      default:
        return removeNode(tool, machine, command.value ?? '');
    }
  },
});

function noCommand(tool: Tool): number {
  tool.complain(tool.usage);
  return EX.usage;
}

function removeNodeUnsafe(tool: Tool): number {
  tool.report(tool.release.liveTools.crmNode.dangerous);
  return EX.usage;
}
