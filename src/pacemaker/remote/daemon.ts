/** pacemaker-remoted: an executor that a cluster node controls over TCP. */
import type { EventHandlers } from '../../kernel/events';
import { logTo } from '../../machine/log';
import type { ServiceBehaviour, ServiceStart } from '../../machine/service';
import { settingsOf } from '../../machine/systemd/sysconfig';
import { serviceExited } from '../../machine/units';
import { canBind, closeSockets, listen } from '../../network/sockets';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { setAttribute } from '../attributes/attributes';
import { liveCib } from '../cib/live';
import { cancelDaemonEvents } from '../controller/membership';
import { forgetDaemons, newDaemons } from '../controller/startup';
import { logLogfilePath, logMessage } from '../journal';
import { hasPacemaker, hostOf, type PacemakerMachine } from '../peers';
import { readStatus } from '../scheduler/state';
import { unixMs, unixSeconds } from '../time';
import { checkSilence, loseConnection, reviewLinks } from './link';
import { REMOTE_PORT } from './session';

const UNIT = 'pacemaker_remote.service';
const STOP_TIME = 10;

function refuse(world: World, machine: Machine, pid: number, why: string): ServiceStart {
  logTo(world, machine, { identifier: 'pacemaker-remoted', priority: 3, message: ` error: ${why}`, unit: UNIT, pid });
  return { kind: 'failed', status: 1, after: STOP_TIME };
}

function isManaged(world: World, host: PacemakerMachine, node: string): boolean {
  const cib = liveCib(host);
  return cib !== null && readStatus(cib, unixMs(world)).node(node)?.connection?.unmanaged === null;
}

export const remoted: ServiceBehaviour = {
  start(world, machine, pid) {
    if (machine.pacemaker)
      return refuse(world, machine, pid, 'Could not start lrmd IPC server: Address already in use');
    const settings = settingsOf(machine, 'pacemaker');
    const port = Number(settings.PCMK_remote_port) || REMOTE_PORT;
    const address = settings.PCMK_remote_address ?? '*';
    const socket = { protocol: 'tcp', address, port, process: 'pacemaker-remot', pid, unit: UNIT } as const;
    if ((address !== '*' && !canBind(world, machine, address)) || !listen(machine, socket))
      return refuse(world, machine, pid, 'Failed to create TLS listener: shutting down and staying down');
    const state = newDaemons(world, pid, 0, machine.hostname);
    state.daemons.execd = pid;
    machine.pacemaker = { ...state, phase: 'running', remote: { host: null } };
    logLogfilePath(world, machine, 'execd');
    for (const line of [
      'Starting Pacemaker remote executor',
      'Pacemaker remote executor successfully started and accepting connections',
      'OCF resource agent search path is /usr/lib/ocf/resource.d',
    ])
      logMessage(world, machine, 'execd', 'notice', line);
    return { kind: 'starting', readyAfter: 20 };
  },

  /**
   * If connected to a cluster, the daemon requests a shutdown and waits until its resources and its connection are
   * stopped.
   */
  stop(world, machine) {
    if (!hasPacemaker(machine) || !machine.pacemaker.remote) return 0;
    const { nodeName } = machine.pacemaker;
    logMessage(world, machine, 'execd', 'notice', "Caught 'Terminated' signal");
    const host = hostOf(world, machine);
    if (host === machine) return STOP_TIME;
    logMessage(world, host, 'controld', 'notice', `${nodeName} requested shutdown of its remote connection`);
    if (!isManaged(world, host, nodeName)) return STOP_TIME;
    machine.pacemaker.phase = 'stopping';
    setAttribute(world, host.name, nodeName, 'shutdown', String(unixSeconds(world)));
    return 'asynchronous';
  },

  suspended: (world) => reviewLinks(world),

  ended(world, machine) {
    closeSockets(machine, UNIT);
    if (!hasPacemaker(machine) || !machine.pacemaker.remote) return;
    const host = hostOf(world, machine);
    if (host !== machine) loseConnection(world, host, machine.pacemaker.nodeName);
    cancelDaemonEvents(world, machine.name);
    forgetDaemons(machine);
  },
};

export const handlers: EventHandlers = {
  'connectivity.changed': reviewLinks,
  'pacemaker.remote-silence': checkSilence,
  'remoted.exit': (world, { machine }) => serviceExited(world, machine, UNIT, { kind: 'exited', status: 0 }),
};
