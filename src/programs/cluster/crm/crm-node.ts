import { localMembership } from '../../../corosync/membership';
import { entryOf } from '../../../kernel/records';
import { changeCib } from '../../../pacemaker/cib/access';
import { liveCib, mayUseCluster } from '../../../pacemaker/cib/live';
import { hasPacemaker, hostOf, type PacemakerMachine, partition } from '../../../pacemaker/peers';
import type { Program } from '../../../shell/process';
import { descendant } from '../../../xml/walk';
import { optionList } from '../../kit/options';
import { xml } from './output';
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

interface KnownNode {
  readonly id: number;
  readonly name: string;
  readonly state: 'member' | 'lost';
}

function membersOf({ process }: Tool, machine: PacemakerMachine): KnownNode[] {
  const members = localMembership(process.world, machine.name)?.members ?? [];
  return members.map(({ nodeId, name }) => ({ id: nodeId, name, state: 'member' }));
}

/** The members, and the other nodes that the configuration knows, by node id. */
function knownNodes(tool: Tool, machine: PacemakerMachine): KnownNode[] {
  const known = new Map<number, KnownNode>();
  const cib = liveCib(machine);
  const nodes = cib ? descendant(cib, 'configuration', 'nodes') : undefined;
  for (const { attributes } of nodes?.children ?? []) {
    const id = Number.parseInt(attributes.id ?? '', 10);
    if (!Number.isNaN(id) && attributes.type !== 'remote')
      known.set(id, { id, name: attributes.uname ?? '', state: 'lost' });
  }
  for (const member of membersOf(tool, machine)) known.set(member.id, member);
  return [...known.values()].sort((first, second) => first.id - second.id);
}

function showNodes(tool: Tool, text: string, nodes: readonly KnownNode[]): number {
  const elements = nodes.map(({ id, name, state }) => xml('node', { id: String(id), name, state }));
  tool.print(text);
  if (tool.isXml) tool.elements.push(xml('nodes', {}, elements));
  return EX.ok;
}

function showName(tool: Tool, name: string): number {
  // The real tool leaves the id at 0 when it is asked for a name.
  tool.item(name, () => xml('node-info', { nodeid: '0', uname: name }));
  return EX.ok;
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
    const command = args.given.findLast(
      (option) => !['force', 'verbose', 'quiet', 'output-as', 'output-to'].includes(option.key),
    );
    if (!command) return noCommand(tool);
    if (command.key === 'remove' && !args.has('force')) return removeNodeUnsafe(tool);
    const local = localController(tool, command.key);
    const machine = hostOf(tool.process.world, local);
    const { pacemaker } = machine;
    switch (command.key) {
      case 'cluster-id': {
        const nodeid = String(local.pacemaker.nodeId);
        tool.item(nodeid, () => xml('node-info', { nodeid }));
        return EX.ok;
      }
      case 'name':
        return showName(tool, local.pacemaker.nodeName);
      case 'list': {
        const nodes = knownNodes(tool, machine);
        return showNodes(tool, nodes.map(({ id, name, state }) => `${id} ${name} ${state}\n`).join(''), nodes);
      }
      case 'partition': {
        const members = membersOf(tool, machine);
        return showNodes(
          tool,
          `${tool.release.liveTools.crmNode.partition(members.map(({ name }) => name))}\n`,
          members,
        );
      }
      case 'quorum': {
        const { quorate } = pacemaker.controller;
        tool.item(quorate ? '1' : '0', () => xml('cluster-info', { quorum: String(quorate) }));
        return quorate ? EX.ok : EX.quorum;
      }
      case 'name-for-id': {
        const name = nameForId(machine, command.value ?? '');
        if (name === undefined) {
          tool.report('Node is not known to cluster');
          return EX.noHost;
        }
        return showName(tool, name);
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
