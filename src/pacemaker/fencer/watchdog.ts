/** Watchdog self-fencing: sbd resets a lost node, so the fencer may assume that it is fenced after a timeout. */
import { reset } from '../../machine/power';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { liveCib } from '../cib/live';
import { clusterOption } from '../controller/options';
import { logMessage } from '../journal';
import { type PacemakerMachine, peerNamed } from '../peers';
import { readInterval } from '../scheduler/values/interval';

/** stonith-watchdog-timeout in ms; 0 disables watchdog fencing. A negative value means twice sbd's watchdog timeout. */
export function watchdogTimeout(machine: PacemakerMachine): Millis {
  const { sbd } = machine;
  const cib = liveCib(machine);
  if (!sbd || !cib) return 0;
  const text = clusterOption(cib, 'stonith-watchdog-timeout') ?? '0';
  return text.startsWith('-') ? 2 * sbd.watchdogMs : (readInterval(text) ?? 0);
}

/**
 * Makes a target that is still a member reset itself through sbd at once. A lost target is reset by its own watchdog.
 */
export function triggerSelfFencing(world: World, machine: PacemakerMachine, target: string): void {
  const peer = peerNamed(world, machine.name, target);
  if (!peer?.sbd) return;
  logMessage(world, peer, 'fenced', 'notice', `Signaling sbd[${peer.sbd.pid}] to panic the system: reboot`);
  reset(world, peer.name);
}
