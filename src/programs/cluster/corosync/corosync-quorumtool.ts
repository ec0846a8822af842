/** corosync-quorumtool: what votequorum thinks, and how to change it. */

import { cmapOf } from '../../../corosync/cmap';
import { ringDaemons } from '../../../corosync/device';
import { ringText } from '../../../corosync/membership';
import { type CorosyncMachine, configuredName } from '../../../corosync/nodes';
import {
  acceptsExpectedVotes,
  acceptsNodeVotes,
  hasEnoughVotes,
  highestExpected,
  quorumFlags,
} from '../../../corosync/quorum';
import { requestExpectedVotes, requestNodeVotes } from '../../../corosync/services';
import { COROSYNC_VERSION } from '../../../corosync/startup';
import { entryOf } from '../../../kernel/records';
import { reverseLookup } from '../../../network/resolve';
import type { Process, Program } from '../../../shell/process';
import type { World } from '../../../world/world';
import { exitWith, failWith } from '../../kit/errors';
import { letters, type ParsedArgs } from '../../kit/options';
import { readCommandLine } from '../../kit/program';
import { formatDate } from '../../system/coreutils/dates';
import { connectDaemon, withDaemon } from './common';

const OPTIONS = letters('VHaslpmfhie:v:n:o:', { harmless: 's' });

const USAGE = `usage: 
corosync-quorumtool <options>

  options:

  -s             report votes, members and whether there is quorum
  -m             report again after every change
  -l             report the members only
  -a             give every name or address that a member has
  -p             with -s or -l, use a format meant for scripts
  -v <votes>     give a node this many votes (*)
  -n <nodeid>    the node that -v applies to (default: this one)
  -e <expected>  set how many votes the cluster expects (*)
  -H             print node ids in hexadecimal
  -i             print addresses and look up no names
  -o <a|n|i>     sort members by address (a, the default), name (n) or id (i)
  -f             drop the quorum device at once, which can cost quorum (*)
  -h             print this help
  -V             print the version

  (*) needs "provider: corosync_votequorum" in corosync.conf

`;

const NOT_QUORATE = 2;

/** A positive whole number at the start of a text, as strtol reads it. */
function positive(text: string | null | undefined, lowest = 1): number | null {
  const digits = /^\s*\+?(\d+)$/.exec(text ?? '')?.[1];
  return digits === undefined || Number(digits) < lowest ? null : Number(digits);
}

export const quorumtool: Program = async (process) => {
  const options = await readCommandLine(process, {
    options: OPTIONS,
    answers: { h: USAGE, V: `corosync-quorumtool version: ${COROSYNC_VERSION}\n` },
  });
  if (typeof options === 'number') {
    if (options !== 0) await process.stdout.write(USAGE);
    return options;
  }
  const wrong = wrongValue(options);
  if (wrong !== null) return failWith(process, wrong);
  const machine = await connectDaemon(process);
  if (machine === null) return failWith(process, 'Cannot initialize CMAP service');
  // The tool reads the provider from cmap, which a reload may have changed.
  if (!cmapOf(machine).has('quorum.provider') && !['e', 'v', 'f', 'l', 'm'].some((key) => options.has(key)))
    return failWith(process, 'Unable to start votequorum status tracking: CS_ERR_BAD_HANDLE');

  const votequorum = machine.corosync.settings.quorum.provider !== null;
  if (options.has('e')) return changeExpected(process, machine, positive(options.value('e')) ?? 0);
  if (options.has('v')) return changeVotes(process, machine, options);
  if (options.has('f')) return unregisterDevice(process, machine);
  if (options.has('m')) {
    if (!votequorum) return failWith(process, 'Quorum is not configured - cannot monitor');
    return monitor(process, options);
  }
  if (options.has('l')) return exitWith(process, nodeTable(process.world, machine, options));
  await process.stdout.write(statusText(process, machine, options));
  for (const { corosync } of ringDaemons(process.world, machine))
    if (
      corosync.settings.quorum.provider === null &&
      machine.corosync.quorum.reportedVotes?.[corosync.nodeId] === undefined
    )
      await process.stderr.write(`Unable to get node ${corosync.nodeId} info\n`);
  return machine.corosync.quorum.quorate ? 0 : NOT_QUORATE;
};

function wrongValue(options: ParsedArgs): string | null {
  if (options.has('e') && positive(options.value('e')) === null) {
    return 'New expected votes value was not valid, try a positive number';
  }
  if (options.has('n') && positive(options.value('n')) === null) {
    return 'The nodeid was not valid, try a positive number';
  }
  if (options.has('v') && positive(options.value('v'), 0) === null) {
    return 'New votes value was not valid, try a positive number or zero';
  }
  if (options.has('o') && !/^[ani]/.test(options.value('o') ?? '')) {
    return 'Invalid ordering option. valid orders are a(address), i(node ID) or n(name)';
  }
  return null;
}

async function changeExpected(process: Process, machine: CorosyncMachine, votes: number): Promise<number> {
  if (machine.corosync.settings.quorum.provider === null) {
    return failWith(process, 'You cannot change expected votes, corosync is not using votequorum');
  }
  const done = withDaemon(process, (world, daemon) => {
    if (!acceptsExpectedVotes(daemon, votes)) return false;
    requestExpectedVotes(world, daemon, votes);
    return true;
  });
  if (!done) return failWith(process, 'Unable to set expected votes: CS_ERR_INVALID_PARAM');
  await settle(process);
  return 0;
}

async function changeVotes(process: Process, machine: CorosyncMachine, options: ParsedArgs): Promise<number> {
  if (machine.corosync.settings.quorum.provider === null) {
    return failWith(process, 'You cannot change node votes, corosync is not using votequorum');
  }
  const votes = positive(options.value('v'), 0) ?? 0;
  const nodeId = options.has('n') ? (positive(options.value('n')) ?? 0) : machine.corosync.nodeId;
  const refuse = (code: string) => failWith(process, `Unable to set votes ${votes} for nodeid: ${nodeId}: ${code}`);
  if (!machine.corosync.settings.nodes.some((node) => node.nodeId === nodeId)) return refuse('CS_ERR_NAME_NOT_FOUND');
  const done = withDaemon(process, (world, daemon) => {
    if (!acceptsNodeVotes(daemon, nodeId, votes)) return false;
    requestNodeVotes(world, daemon, nodeId, votes);
    return true;
  });
  if (!done) return refuse('CS_ERR_INVALID_PARAM');
  await settle(process);
  return 0;
}

async function unregisterDevice(process: Process, machine: CorosyncMachine): Promise<number> {
  if (machine.corosync.settings.quorum.provider === null) {
    return failWith(process, 'You cannot unregister quorum device, corosync is not using votequorum');
  }
  if (machine.corosync.quorum.device === null) {
    return failWith(process, 'Unable to unregister quorum device: CS_ERR_NOT_EXIST');
  }
  withDaemon(process, (_world, daemon) => {
    daemon.corosync.quorum.device = null;
  });
  return 0;
}

/** The daemon answers when its message came round. */
async function settle(process: Process): Promise<void> {
  await process.sleep(3);
}

/** Prints the status now and after each change, until it is interrupted. */
async function monitor(process: Process, options: ParsedArgs): Promise<number> {
  const name = process.machineName;
  const state = (world: World) => {
    const corosync = entryOf(world.machines, name)?.corosync;
    return corosync
      ? `${ringText(corosync.quorum.ring)} ${corosync.quorum.quorate} ${corosync.quorum.expectedVotes}`
      : '';
  };
  for (;;) {
    const machine = await connectDaemon(process);
    if (machine === null) return failWith(process, 'Unable to dispatch quorum status: CS_ERR_LIBRARY');
    await process.stdout.write(statusText(process, machine, options));
    const before = state(process.world);
    await process.until((world) => (state(world) === before ? undefined : true));
  }
}

function statusText(process: Process, machine: CorosyncMachine, options: ParsedArgs): string {
  const { world } = process;
  const { quorum, settings, nodeId } = machine.corosync;
  const provider = settings.quorum.provider;
  const lines = [
    'Quorum information',
    '------------------',
    `Date:             ${formatDate(process, world.epoch + world.now, '%a %b %e %H:%M:%S %Y')}`,
    `Quorum provider:  ${provider ?? 'Not configured'}`,
    `Nodes:            ${quorum.members.length}`,
    `Node ID:          ${options.has('H') ? hexId(nodeId) : nodeId}`,
    `Ring ID:          ${ringText(quorum.ring)}`,
    `Quorate:          ${quorum.quorate ? 'Yes' : 'No'}`,
  ];
  if (provider !== null) {
    lines.push(
      '',
      'Votequorum information',
      '----------------------',
      `Expected votes:   ${quorum.expectedVotes}`,
      `Highest expected: ${highestExpected(quorum)}`,
      `Total votes:      ${quorum.totalVotes}`,
      `Quorum:           ${quorum.needed} ${hasEnoughVotes(machine.corosync) ? ' ' : 'Activity blocked'}`,
      `Flags:            ${quorumFlags(machine.corosync)
        .map((flag) => `${flag} `)
        .join('')}`,
    );
  }
  return `${lines.join('\n')}\n${nodeTable(world, machine, options)}`;
}

function hexId(nodeId: number): string {
  return `0x${nodeId.toString(16).padStart(8, '0')}`;
}

interface Row {
  nodeId: number;
  address: string;
  name: string;
}

function nodeTable(world: World, machine: CorosyncMachine, options: ParsedArgs): string {
  const { quorum, settings, nodeId } = machine.corosync;
  const withDevice = quorum.device !== null || options.has('p');
  const rows = sortedRows(world, machine, options);
  const votequorum = settings.quorum.provider !== null;
  const header = `    Nodeid  ${votequorum ? '    Votes ' : ''}${withDevice && votequorum ? '   Qdevice ' : ''}Name`;
  const lines = ['', 'Membership information', '----------------------', header];
  for (const row of rows) {
    const id = options.has('H') ? hexId(row.nodeId) : String(row.nodeId).padStart(10);
    const votes = votequorum ? `${String(shownVotes(world, machine, row.nodeId)).padStart(10)} ` : '';
    const device = withDevice && votequorum ? `${deviceFlags(world, machine, row.nodeId).padStart(10)} ` : '';
    lines.push(`${id} ${votes}${device}${row.name}${row.nodeId === nodeId ? ' (local)' : ''}`);
  }
  if (quorum.device !== null) lines.push(deviceRow(machine));
  return `${lines.join('\n')}\n`;
}

/** A member without a quorum provider is still listed with the votes that it reported last, although they don't count. */
function shownVotes(world: World, machine: CorosyncMachine, nodeId: number): number {
  const { quorum } = machine.corosync;
  const member = ringDaemons(world, machine).find(({ corosync }) => corosync.nodeId === nodeId);
  if (member?.corosync.settings.quorum.provider === null) return quorum.reportedVotes?.[nodeId] ?? 0;

  return quorum.votes[nodeId] ?? 1;
}

/** Each member has its own flags. The last ones of a member that has just left the ring aren't kept, so this node's stand in. */
function deviceFlags(world: World, machine: CorosyncMachine, nodeId: number): string {
  const member = ringDaemons(world, machine).find(({ corosync }) => corosync.nodeId === nodeId);
  const { device } = (member ?? machine).corosync.quorum;
  if (device === null) return 'NR';
  return `${device.alive ? 'A' : 'NA'},${device.votesCast ? 'V' : 'NV'},${device.masterWins ? 'MW' : 'NMW'}`;
}

function deviceRow(machine: CorosyncMachine): string {
  const { device } = machine.corosync.quorum;
  if (device === null) return '';
  const cast = device.alive && device.votesCast;
  const label = cast ? device.name : `${device.name} (votes ${device.votes})`;
  return `${'0'.padStart(10)} ${String(cast ? device.votes : 0).padStart(10)} ${''.padStart(10)} ${label}`;
}

function sortedRows(world: World, machine: CorosyncMachine, options: ParsedArgs): Row[] {
  const rows = machine.corosync.quorum.members.map((nodeId) => rowOf(world, machine, nodeId, options));
  const order = (options.value('o') ?? 'a').charAt(0);
  return rows.sort((a, b) => {
    if (order === 'n') return a.name < b.name ? -1 : a.name > b.name ? 1 : 0;
    if (order === 'i') return a.nodeId - b.nodeId;
    return addressOrder(a.address) < addressOrder(b.address)
      ? -1
      : addressOrder(a.address) > addressOrder(b.address)
        ? 1
        : 0;
  });
}

function addressOrder(address: string): string {
  return address
    .split('.')
    .map((part) => part.padStart(3, '0'))
    .join('.');
}

function rowOf(world: World, machine: CorosyncMachine, nodeId: number, options: ParsedArgs): Row {
  const { corosync } = machine;
  const addresses =
    nodeId === corosync.nodeId
      ? Object.values(corosync.localAddresses)
      : Object.values(corosync.links[nodeId] ?? {}).map((link) => link.remoteAddress);
  const shown = options.has('a') ? addresses : addresses.slice(0, 1);
  const node = corosync.settings.nodes.find((each) => each.nodeId === nodeId);
  const first = shown[0] ?? String(nodeId);
  const names = options.has('i')
    ? shown
    : options.has('a')
      ? shown.map((address) => reverseLookup(world, machine.name, address) ?? address)
      : [(node && configuredName(node)) ?? reverseLookup(world, machine.name, first) ?? first];
  return { nodeId, address: addresses[0] ?? '', name: names.join(', ') };
}
