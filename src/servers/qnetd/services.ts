/** The two daemons as systemd runs them. */

import { startDeviceTimeout } from '../../corosync/device';
import { isAlive } from '../../corosync/nodes';
import type { EventHandlers } from '../../kernel/events';
import { entryOf } from '../../kernel/records';
import { credentialsFor, findUser } from '../../machine/accounts';
import { baseName, FileError } from '../../machine/files';
import { logTo } from '../../machine/log';
import { ALL_OPTIONS, type ServiceBehaviour, type ServiceTable } from '../../machine/service';
import { noticeNotSimulated } from '../../machine/support-notice';
import { serviceExited } from '../../machine/units';
import { resolveHost } from '../../network/resolve';
import { closeSockets, listen } from '../../network/sockets';
import { LenientRegExp } from '../../text/regex/bounded-regexp';
import type { Machine } from '../../world/machine';
import type { QdeviceSettings, QnetdState } from '../../world/qdevice';
import type { World } from '../../world/world';
import {
  catchUp,
  checkLink,
  endQdevice,
  goOn,
  hearVote,
  heuristicsDone,
  newRing,
  regularHeuristics,
  serverClosed,
  serverIsSilent,
  startQdevice,
  tell,
} from './daemon';
import { heuristicsEnded, heuristicsTimedOut } from './heuristics';
import { hasQdevice, isStalled, isSuspended, QDEVICE_UNIT, type QdeviceMachine } from './machine';
import { checkClients, clientIsSilent, closeAll, hasQnetd, QNETD_UNIT, type QnetdMachine, settle } from './server';
import { deviceSettings, UnusableDeviceError } from './settings';
import { CLIENT_STORE, openStore, SERVER_STORE } from './store';

const FAIL_MS = 15;
const NO_STORE = 'NSS error (-8015): The certificate/key database is in an old, unsupported format.';

/** Reports the options on a daemon's command line, given by their letters, that are not simulated. */
function noticeOptions(world: World, machine: Machine, command: string, letters: string): void {
  const [daemon = '', ...words] = command.replace(/ -S ?net_test_algorithm_enabled=on(?!\S)/, '').split(' ');
  for (const word of words)
    for (const letter of /^-([46df]*[A-Za-z]?)/.exec(word)?.[1] ?? '')
      if (letters.includes(letter)) noticeNotSimulated(world, machine.name, `option -${letter} of ${baseName(daemon)}`);
}

const qdevice: ServiceBehaviour = {
  options: ALL_OPTIONS,
  start(world, machine, pid) {
    const refuse = (message: string) => {
      logTo(world, machine, { identifier: 'corosync-qdevice', pid, unit: QDEVICE_UNIT, priority: 3, message });
      return { kind: 'failed', status: 1, after: FAIL_MS } as const;
    };
    if (!isAlive(machine)) return refuse('Failed to initialize the cmap API. Error CS_ERR_LIBRARY');
    let settings: QdeviceSettings;
    try {
      const command = machine.processes[pid]?.command ?? '';
      noticeOptions(world, machine, command, 'dS');
      settings = deviceSettings(machine.corosync.settings, /net_test_algorithm_enabled=on/.test(command));
      if (settings.tls !== 'off') openStore(machine, CLIENT_STORE, { uid: 0, gid: 0, groups: [0] });
    } catch (error) {
      if (error instanceof UnusableDeviceError) return refuse(error.message);
      if (error instanceof FileError) return refuse(NO_STORE);
      throw error;
    }
    startQdevice(world, machine, pid, settings);
    return { kind: 'starting', readyAfter: 110 };
  },
  stop: () => 40,
  suspended(world, machine, pid, stopped) {
    if (stopped && hasQdevice(machine) && pid === machine.qdevice.pid) startDeviceTimeout(world, machine);
    checkConnections(world);
  },
  executed(world, machine, execution, how) {
    if (!hasQdevice(machine)) return;
    const before = machine.qdevice.heuristics;
    const occasion = heuristicsEnded(world, machine, execution, how);
    if (occasion) heuristicsDone(world, machine, occasion, before);
  },
  ended: (world, machine, how) => endQdevice(world, machine, how.kind === 'stopped'),
};

/** Options of the command line: `-p 5403 -s on`. */
function qnetdOptions(command: string): Pick<QnetdState, 'port' | 'tls'> & { host: string | undefined } {
  const value = (letter: string) => new LenientRegExp(` -${letter} ?(\\S+)`).exec(command)?.[1];
  const tls = value('s') ?? 'on';
  return {
    host: value('l'),
    port: Number(value('p') ?? 5403),
    tls: tls === 'off' ? 'off' : tls.startsWith('req') ? 'required' : 'on',
  };
}

const qnetd: ServiceBehaviour = {
  options: ALL_OPTIONS,
  start(world, machine, pid) {
    const record = machine.processes[pid];
    const command = record?.command ?? '';
    const { host, port, tls } = qnetdOptions(command);
    noticeOptions(world, machine, command, '6cdmS');
    const refuse = (message: string) => {
      logTo(world, machine, { identifier: 'corosync-qnetd', pid, unit: QNETD_UNIT, priority: 2, message });
      return { kind: 'failed', status: 1, after: FAIL_MS } as const;
    };
    const user = credentialsFor(machine, findUser(machine, record?.uid ?? 0)?.name ?? 'root');
    try {
      if (tls !== 'off' && user) openStore(machine, SERVER_STORE, user);
    } catch (error) {
      if (error instanceof FileError)
        return refuse(`Can't open NSS DB directory (${error.code === 'EACCES' ? 13 : 2}): ${error.text}`);
      throw error;
    }
    const address =
      host === undefined || host === '0.0.0.0' || host === '::' ? '*' : resolveHost(world, machine.name, host)[0];
    if (address === undefined) return refuse("Can't create listening socket");
    const socket = { protocol: 'tcp', address, port, process: 'corosync-qnetd', pid, unit: QNETD_UNIT } as const;
    if (!listen(machine, { ...socket, fd: 7 })) return refuse("Can't create listening socket");
    machine.qnetd = { pid, port, tls, clients: [], active: {} };
    return { kind: 'starting', readyAfter: 60 };
  },
  stop: () => 30,
  suspended: checkConnections,
  ended(world, machine) {
    closeSockets(machine, QNETD_UNIT);
    if (hasQnetd(machine)) closeAll(world, machine);
    delete machine.qnetd;
  },
};

export const units: ServiceTable = { [QDEVICE_UNIT]: qdevice, [QNETD_UNIT]: qnetd };

function onQdevice(world: World, name: string, act: (machine: QdeviceMachine) => void): void {
  const machine = entryOf(world.machines, name);
  if (hasQdevice(machine) && !machine.qdevice.stalled) act(machine);
}

function onQnetd(world: World, name: string, act: (machine: QnetdMachine) => void): void {
  const machine = entryOf(world.machines, name);
  if (hasQnetd(machine) && !isSuspended(machine, machine.qnetd.pid)) act(machine);
}

function checkConnections(world: World): void {
  for (const machine of Object.values(world.machines)) {
    if (hasQdevice(machine)) checkNode(world, machine);
    onQnetd(world, machine.name, (server) => checkClients(world, server));
  }
}

function checkNode(world: World, node: QdeviceMachine): void {
  if (isStalled(node)) {
    node.qdevice.stalled = true;
    return;
  }
  checkLink(world, node);
  if (!node.qdevice.stalled) return;
  delete node.qdevice.stalled;
  catchUp(world, node);
}

const lostCorosync = (world: World, machine: Machine) => {
  // After a failure, systemd restarts the unit, and with it the corosync that it requires.
  if (machine.qdevice) serviceExited(world, machine.name, QDEVICE_UNIT, { kind: 'exited', status: 1 });
};

export const handlers: EventHandlers = {
  'connectivity.changed': checkConnections,
  'corosync.announce': (world, { machine, change }) => {
    if (change.kind === 'device-asked') onQdevice(world, machine, (node) => newRing(world, node));
    const node = entryOf(world.machines, machine);
    if (change.kind === 'ended' && node) lostCorosync(world, node);
  },
  'qdevice.connect': (world, { machine, stage }) => onQdevice(world, machine, (node) => goOn(world, node, stage)),
  'qdevice.heuristics': (world, { machine, stage }) =>
    onQdevice(world, machine, (node) => {
      if (stage === 'regular') {
        regularHeuristics(world, node);
        return;
      }
      const before = node.qdevice.heuristics;
      const occasion = heuristicsTimedOut(world, node);
      if (occasion) heuristicsDone(world, node, occasion, before);
    }),
  'qdevice.poll': (world, { machine }) => onQdevice(world, machine, (node) => tell(world, node)),
  'qdevice.vote': (world, { machine, ring, castVote }) =>
    onQdevice(world, machine, (node) => hearVote(world, node, ring, castVote)),
  'qdevice.silent': (world, { machine }) => onQdevice(world, machine, (node) => serverIsSilent(world, node)),
  'qdevice.closed': (world, { machine }) => onQdevice(world, machine, (node) => serverClosed(world, node)),
  'qnetd.silent': (world, { machine, client }) =>
    onQnetd(world, machine, (server) => clientIsSilent(world, server, client)),
  'qnetd.decide': (world, { machine, cluster }) => onQnetd(world, machine, (server) => settle(world, server, cluster)),
};
