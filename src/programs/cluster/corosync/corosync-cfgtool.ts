/** corosync-cfgtool: the state of the links, and asking the daemons to reload or stop. */

import { corosyncLog } from '../../../corosync/journal';
import { type CorosyncMachine, type Daemon, liveDaemons } from '../../../corosync/nodes';
import { planReload } from '../../../corosync/reload-plan';
import { requestKill, requestReload, shutDown } from '../../../corosync/services';
import { entryOf } from '../../../kernel/records';
import { notSimulated } from '../../../kernel/support';
import { connect } from '../../../network/reach';
import type { Process } from '../../../shell/process';
import type { LinkState } from '../../../world/corosync';
import type { World } from '../../../world/world';
import { failWith } from '../../kit/errors';
import { letters, optionList, type ParsedArgs } from '../../kit/options';
import { program } from '../../kit/program';
import { connectDaemon, withDaemon } from './common';

const OPTIONS = [...letters('snbRLhHi:k:a:'), ...optionList('--force')];

const USAGE = `corosync-cfgtool [[-i <interface ip>] [-b] -s] [-R] [-L] [-k nodeid] [-a nodeid] [-h] [-H]

Inspects and controls the running corosync daemon.
options:
	-i	With -s, only the link that has this IP address or link id.
	-s	Show this node's links and which peers each one reaches.
	-n	Show each reachable node with its links.
	-b	With -s, one character for each peer.
	-R	Have every node read corosync.conf again.
	-L	Close the log files and open them again, as after rotation.
	-k	Make corosync exit on the node with this id.
	-a	Show the addresses of the node with this id.
	-h	Show this help.
	-H	Stop corosync here in an orderly way.
		--force stops it even if a client objects
`;

/** CS_ERR_LIBRARY: the daemon can't be connected to. */
const NO_DAEMON = 2;
/** CS_ERR_INVALID_PARAM */
const INVALID_PARAMETER = 7;
/** CS_ERR_NOT_EXIST */
const NOT_EXIST = 12;

export const cfgtool = program({ options: OPTIONS }, async (process, options) => {
  const action = options.given.find(({ key }) => 'snRLkaHh'.includes(key))?.key;
  if (action === undefined || action === 'h') return process.stdout.write(USAGE);
  const target = options.value(action);
  if ((action === 'k' || action === 'a') && !/^\d+$/.test(target ?? '')) {
    return failWith(process, 'The nodeid was not valid, try a positive number');
  }
  if (action === 'R') await process.stdout.write('Reloading corosync.conf...\n');
  if (action === 'k') await process.stdout.write(`Killing node ${target}\n`);
  const machine = await connectDaemon(process);
  if (machine === null) {
    const error = action === 'R' || action === 'L' ? 'CS_ERR_LIBRARY' : NO_DAEMON;
    return failWith(process, `Could not initialize corosync configuration API error ${error}`);
  }
  switch (action) {
    case 's':
      return linkStatus(process, machine, options);
    case 'n':
      return nodeStatus(process, machine);
    case 'R':
      return reload(process, machine);
    case 'k':
      return kill(process, Number(target));
    case 'a':
      return addresses(process, machine, Number(target));
    case 'H':
      return stop(process, options.has('force'));
    default:
      return 0;
  }
});

/** The first line of -s and -n. */
function heading(machine: CorosyncMachine): string {
  return `Local node ID ${machine.corosync.nodeId}, transport ${machine.corosync.settings.transport}\n`;
}

function transportOf(machine: CorosyncMachine, link: string): string {
  const { settings } = machine.corosync;
  return settings.transport === 'knet'
    ? (entryOf(settings.totem.interfaces, link)?.transport ?? 'udp')
    : settings.transport;
}

async function linkStatus(process: Process, machine: CorosyncMachine, options: ParsedArgs): Promise<number> {
  const { corosync } = machine;
  if (corosync.settings.transport !== 'knet') {
    await process.stdout.write(heading(machine) + unicastStatus(process, machine));
    return 0;
  }

  const unlinked = Object.entries(corosync.links).find(([, links]) => Object.keys(links).length === 0);
  if (unlinked) return reportUnlinkedNode(process, machine, unlinked[0]);

  const wanted = options.value('i');
  const brief = options.has('b');
  let text = heading(machine);
  let faulty = false;
  const addresses = Object.entries(corosync.localAddresses);
  // A node has only one link to itself.
  for (const [number, address] of corosync.settings.nodes.length > 1 ? addresses : addresses.slice(0, 1)) {
    // As recorded: any part of the address will do.
    if (wanted !== undefined && !address.includes(wanted)) continue;
    text += `LINK ID ${number} ${transportOf(machine, number)}\n\taddr\t= ${address}\n`;
    const nodes = corosync.settings.nodes
      .filter((node) => node.nodeId === corosync.nodeId || entryOf(corosync.links[node.nodeId], number))
      .sort((a, b) => a.nodeId - b.nodeId);
    const links = nodes.map((node) => ({
      nodeId: node.nodeId,
      link: node.nodeId === corosync.nodeId ? null : (entryOf(corosync.links[node.nodeId], number) as LinkState),
    }));
    faulty ||= links.some(({ link }) => link !== null && !link.connected);
    text += brief
      ? `\tstatus\t= ${links.map(({ link }) => (link === null ? 'n' : link.connected ? '3' : '1')).join('')}\n`
      : `\tstatus:\n${links
          .map(({ nodeId, link }) => `\t\tnodeid: ${String(nodeId).padStart(10)}:\t${linkWord(link)}\n`)
          .join('')}`;
  }
  await process.stdout.write(text);
  return brief && faulty ? 1 : 0;
}

/** A udpu ring's representative calls the listed nodes outside the ring. One that uses udp hears it, but is never heard. */
function isCalledBy(
  world: World,
  { name, corosync }: CorosyncMachine,
  { name: from, corosync: peer }: Daemon,
): boolean {
  if (corosync.settings.transport !== 'udp' || peer.settings.transport !== 'udpu') return false;

  const link = peer.links[corosync.nodeId]?.[0];
  const port = peer.settings.totem.interfaces[0]?.port;
  if (!link || port === undefined || peer.totem.ring.representative !== peer.nodeId) return false;

  const way = connect(world, from, link.remoteAddress, port, 'udp');
  return way.kind === 'connected' && way.machine === name;
}

/** udp and udpu have no pings, so a node that is heard counts as connected. As recorded, the address is the last peer's. */
function unicastStatus({ world }: Process, machine: CorosyncMachine): string {
  const { corosync } = machine;
  const peers = Object.values(corosync.links).flatMap((links) => Object.values(links));
  const address = peers.at(-1)?.remoteAddress ?? Object.values(corosync.localAddresses)[0];

  const callers = liveDaemons(world).filter((peer) => isCalledBy(world, machine, peer));
  const heard = [...corosync.totem.members, ...callers.map((peer) => peer.corosync.nodeId)];

  const ids = corosync.settings.nodes.map(({ nodeId }) => nodeId).sort((a, b) => a - b);
  const lines = ids.map((nodeId) => {
    const state = heard.includes(nodeId) ? 'connected' : 'disconnected';
    return `\t\tnodeid: ${String(nodeId).padStart(10)}:\t${nodeId === corosync.nodeId ? 'localhost' : state}\n`;
  });
  return `LINK ID 0 \n\taddr\t= ${address}\n\tstatus:\n${lines.join('')}`;
}

/** knet has never heard of a node that has no address. */
async function reportUnlinkedNode(process: Process, machine: CorosyncMachine, nodeId: string): Promise<number> {
  withDaemon(process, (world, daemon) => {
    corosyncLog(world, daemon, 'TOTEM', `knet_handle_get_host_status(${nodeId}) failed: -1`, 'warning');
    corosyncLog(world, daemon, 'KNET', `host: Unable to find host ${nodeId}: Invalid argument`, 'error');
  });
  await process.stdout.write(heading(machine));
  await process.stderr.write(`Could not get the node status for nodeid ${nodeId}, the error is: 21\n`);
  return 0;
}

function linkWord(link: LinkState | null): string {
  if (link === null) return 'localhost';
  return link.connected ? 'connected' : 'disconnected';
}

async function nodeStatus(process: Process, machine: CorosyncMachine): Promise<number> {
  const { corosync } = machine;
  let text = heading(machine);
  for (const node of [...corosync.settings.nodes].sort((a, b) => a.nodeId - b.nodeId)) {
    const links = Object.entries(corosync.links[node.nodeId] ?? {});
    if (!links.some(([, link]) => link.connected)) continue;
    text += `nodeid: ${node.nodeId} reachable\n`;
    for (const [number, link] of links) {
      const way = `(${link.localAddress}->${link.remoteAddress})`;
      const state = link.connected ? ' enabled connected' : ' enabled';
      text += `   LINK: ${number} ${transportOf(machine, number)} ${way}${state} mtu: ${link.mtu}\n`;
    }
    text += '\n';
  }
  await process.stdout.write(text);
  if (hasUnusualMtu(process, machine))
    await process.stderr.write(`corosync-cfgtool: warning: ${notSimulated('a link with an MTU other than 1500')}\n`);
  return 0;
}

/** Whether an interface at either end of a link has another MTU than the one that path MTU discovery assumes here. */
function hasUnusualMtu({ world }: Process, { corosync }: CorosyncMachine): boolean {
  const ends = Object.values(corosync.links)
    .flatMap((links) => Object.values(links))
    .flatMap((link) => [link.localAddress, link.remoteAddress]);
  return Object.values(world.machines)
    .flatMap(({ network }) => network.nics)
    .some(({ mtu, addresses }) => mtu !== 1500 && addresses.some(({ address }) => ends.includes(address)));
}

async function reload(process: Process, machine: CorosyncMachine): Promise<number> {
  const { errors } = planReload(process.world, machine);
  withDaemon(process, (world, daemon) => requestReload(world, daemon));
  await process.sleep(3);
  if (errors.length > 0) {
    return failWith(process, 'Could not reload configuration. Error CS_ERR_INVALID_PARAM', INVALID_PARAMETER);
  }
  await process.stdout.write('Done\n');
  return 0;
}

async function kill(process: Process, nodeId: number): Promise<number> {
  const done = withDaemon(process, (world, daemon) => {
    if (!daemon.corosync.quorum.members.includes(nodeId)) return false;
    requestKill(world, daemon, nodeId);
    return true;
  });
  return done ? 0 : failWith(process, 'Could not kill node (error = CS_ERR_NOT_EXIST)');
}

async function addresses(process: Process, machine: CorosyncMachine, nodeId: number): Promise<number> {
  const { corosync } = machine;
  const own =
    nodeId === corosync.nodeId
      ? Object.values(corosync.localAddresses)
      : Object.values(corosync.links[nodeId] ?? {}).map((link) => link.remoteAddress);
  if (own.length === 0) return failWith(process, `Could not get node address for nodeid ${nodeId}`, NOT_EXIST);
  await process.stdout.write(`${own.join(' ')}\n`);
  return 0;
}

async function stop(process: Process, _force: boolean): Promise<number> {
  await process.stdout.write('Shutting down corosync\n');
  const time = withDaemon(process, (world, daemon) => shutDown(world, daemon));
  if (time !== null) await process.until((world) => (world.machines[process.machineName]?.corosync ? undefined : true));
  return 0;
}
