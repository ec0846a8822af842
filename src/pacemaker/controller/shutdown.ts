import { schedule } from '../../kernel/events';
import { serviceExited } from '../../machine/units';
import type { World } from '../../world/world';
import { setAttribute } from '../attributes/attributes';
import { closeCib } from '../cib/write';
import { logMessage } from '../journal';
import { hasPacemaker, isDc, type PacemakerMachine, partitionDc } from '../peers';
import { unixSeconds } from '../time';
import { requestDecision } from './decide';
import { departGroup } from './departure';
import { timeOption } from './options';
import { eventOf } from './startup';
import { recordEvent, setState } from './state';

declare module '../../kernel/events' {
  interface EventMap {
    'pacemaker.stop': { machine: string; step: 'leave' | 'exit' | 'escalate' };
  }
}

const LEAVE_DELAY = 20;
/** The time in ms between the controller's exit and pacemakerd's. */
const EXIT_DELAY = 170;
const SHUTDOWN_DECISION = 20;
/** The default of shutdown-escalation, after which a node exits without the DC's permission. */
const ESCALATION = 20 * 60_000;
const UNIT = 'pacemaker.service';

/**
 * Handles SIGTERM to pacemakerd by asking the DC for permission to shut down. A controller that is still starting exits
 * at once.
 */
export function beginShutdown(world: World, machine: PacemakerMachine): void {
  const { pacemaker } = machine;
  pacemaker.phase = 'stopping';
  logMessage(world, machine, 'pacemakerd', 'notice', "Caught 'Terminated' signal");
  logMessage(world, machine, 'pacemakerd', 'notice', 'Shutting down Pacemaker');
  logMessage(world, machine, 'pacemakerd', 'notice', 'Stopping pacemaker-controld');
  logMessage(world, machine, 'controld', 'notice', "Caught 'Terminated' signal");
  logMessage(world, machine, 'controld', 'notice', 'Initiating controller shutdown sequence');
  pacemaker.controller.stopping = true;
  recordEvent(world, machine, 'pacemaker.stopping', { node: pacemaker.nodeName });
  const dc = partitionDc(world, machine.name);
  if (pacemaker.controller.state === 'S_STARTING') {
    scheduleExit(world, machine);
    return;
  }
  setAttribute(world, machine.name, pacemaker.nodeName, 'shutdown', String(unixSeconds(world)));
  // Without a DC, the shutdown request waits for the election, which this node may win itself.
  if (dc) requestDecision(world, dc, SHUTDOWN_DECISION, 'Transient attribute change');
  const escalation = { machine: machine.name, step: 'escalate' } as const;
  const escalationMs = timeOption(machine, 'shutdown-escalation', ESCALATION);
  if (escalationMs > 0) schedule(world, escalationMs, 'pacemaker.stop', escalation, eventOf(machine, 'stop'));
}

/** Schedules the controller's exit, after `do_shutdown` or when it needs no permission. */
export function scheduleExit(world: World, machine: PacemakerMachine): void {
  schedule(world, LEAVE_DELAY, 'pacemaker.stop', { machine: machine.name, step: 'leave' }, eventOf(machine, 'stop'));
}

export function continueShutdown(
  world: World,
  payload: { machine: string; step: 'leave' | 'exit' | 'escalate' },
): void {
  const machine = world.machines[payload.machine];
  if (!hasPacemaker(machine)) return;
  if (payload.step === 'exit') {
    logMessage(world, machine, 'pacemakerd', 'notice', 'Shutdown complete');
    recordEvent(world, machine, 'pacemaker.stopped', { node: machine.pacemaker.nodeName });
    serviceExited(world, machine.name, UNIT, { kind: 'exited', status: 0 });
    return;
  }
  if (payload.step === 'escalate')
    logMessage(
      world,
      machine,
      'controld',
      'error',
      `Shutdown Escalation just popped in state ${machine.pacemaker.controller.state}!`,
    );
  disconnectController(world, machine);
  schedule(world, EXIT_DELAY, 'pacemaker.stop', { machine: machine.name, step: 'exit' }, eventOf(machine, 'stop'));
}

/** Disconnects the controller and removes it from its corosync process group. */
function disconnectController(world: World, machine: PacemakerMachine): void {
  const { controller } = machine.pacemaker;
  const wasDc = isDc(machine);
  if (wasDc) controller.state = 'S_STOPPING';
  else setState(world, machine, 'S_STOPPING');
  controller.transition = null;
  logMessage(world, machine, 'controld', 'notice', 'Disconnected from the executor');
  logMessage(world, machine, 'controld', 'notice', 'Disconnected from Corosync');
  logMessage(world, machine, 'controld', 'notice', 'Disconnected from the CIB manager');

  const dc = wasDc ? undefined : partitionDc(world, machine.name);
  if (dc) logMessage(world, dc, 'controld', 'notice', `do_shutdown of peer ${machine.pacemaker.nodeName} is complete`);
  departGroup(world, machine, wasDc, { join: 'down', expected: 'down' });
  closeCib(machine);
}
