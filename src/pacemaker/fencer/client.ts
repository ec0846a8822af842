/** Client requests to the local fencer other than fencing: device queries, manual confirmation and registration. */

import { plain } from '../../kernel/plain';
import { randomUuid } from '../../kernel/random';
import { entryOf } from '../../kernel/records';
import { type ClientAnswer, type FencingLevel, type FencingRecord, HUMAN } from '../../world/fencing';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { liveCib } from '../cib/live';
import type { Agents } from '../executor/agent';
import { logMessage } from '../journal';
import type { PacemakerMachine } from '../peers';
import { unixMs } from '../time';
import { broadcast } from './messages';
import { addDevice, countText, fencerOf, refreshDevices } from './registry';
import { addRun } from './runs';
import { handleQuery } from './search';
import { configuredLevels, targetKey } from './topology';

/**
 * Runs a device's `list` or `monitor` action. Returns the key of the reply, or null if the device is not registered.
 */
export function askDevice(
  world: World,
  machine: PacemakerMachine,
  device: string,
  action: 'list' | 'monitor',
  timeoutMs: Millis,
  agents: Agents,
): string | null {
  refreshDevices(world, machine);
  const fencer = fencerOf(machine);
  if (!Object.hasOwn(fencer.devices, device)) return null;
  addRun(world, machine, { device, action, target: null, timeoutMs, task: { kind: 'client' } }, agents);
  return String(fencer.lastRun);
}

/** Starts a search for local devices that can fence the target. Returns the key of the reply. */
export function askDevicesFor(
  world: World,
  machine: PacemakerMachine,
  target: string,
  timeoutMs: Millis,
  agents: Agents,
): string {
  const id = randomUuid(world);
  handleQuery(world, machine, { id, leader: null, target, action: 'off' }, timeoutMs, agents);
  return id;
}

export function takeAnswer(machine: PacemakerMachine, key: string): ClientAnswer | undefined {
  const answers = machine.pacemaker.fencer?.answers;
  const found = entryOf(answers, key);
  if (answers) delete answers[key];
  return found && { ...found };
}

/**
 * Records an administrator's confirmation that a node is down. The fencer does not check its state, or even that it
 * exists.
 */
export function confirmFencing(world: World, machine: PacemakerMachine, target: string, client: string): void {
  logMessage(world, machine, 'fenced', 'notice', `Received manual confirmation that ${target} has been fenced`);
  const record: FencingRecord = {
    id: randomUuid(world),
    target,
    action: 'off',
    origin: machine.pacemaker.nodeName,
    client,
    delegate: HUMAN,
    state: 'success',
    exitReason: null,
    completedAt: unixMs(world),
  };
  broadcast(world, machine, { kind: 'ended', record, merged: false });
}

/** Registers a device on this node only. */
export function registerDevice(
  world: World,
  machine: PacemakerMachine,
  id: string,
  device: { agent: string; parameters: Record<string, string> },
): void {
  const configured = entryOf(fencerOf(machine).devices, id)?.configured === true;
  addDevice(world, machine, id, { ...device, unfencing: false, verified: false, configured, byHand: true });
}

/** Removes a device that a client registered. A device that is also configured in the CIB stays registered. */
export function unregisterDevice(world: World, machine: PacemakerMachine, id: string): void {
  const { devices } = fencerOf(machine);
  const device = entryOf(devices, id);
  if (!device) {
    logMessage(world, machine, 'fenced', 'notice', `Device '${id}' not found (${countText(machine)})`);
    return;
  }
  device.byHand = false;
  if (device.configured) return;
  delete devices[id];
  logMessage(world, machine, 'fenced', 'notice', `Removed '${id}' from device list (${countText(machine)})`);
}

/** Updates the fencing levels that clients registered on this node. */
function updateClientLevels(machine: PacemakerMachine, change: (own: readonly FencingLevel[]) => FencingLevel[]): void {
  const cib = liveCib(machine);
  const fencer = fencerOf(machine);
  const beside = cib !== null && configuredLevels(cib).length > 0;
  fencer.levels = { beside, own: change(plain(fencer.levels)?.own ?? []) };
}

/** Adds devices to a fencing level, on this node only. */
export function registerLevel(machine: PacemakerMachine, level: FencingLevel): void {
  updateClientLevels(machine, (own) => [...own, level]);
}

/** Removes a fencing level that a client registered on this node. */
export function unregisterLevel(machine: PacemakerMachine, level: Omit<FencingLevel, 'devices'>): void {
  const isThat = (each: FencingLevel) => each.index === level.index && targetKey(each) === targetKey(level);
  updateClientLevels(machine, (own) => own.filter((each) => !isThat(each)));
}
