/** Answers a fencing query by finding the local devices that can fence the target. */
import { plain } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import type { FenceDevice, FencingAction, FencingQuestion, OfferedDevice, RunTask } from '../../world/fencing';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { Agents } from '../executor/agent';
import { hashOrder } from '../hash-order';
import { logMessage } from '../journal';
import type { PacemakerMachine } from '../peers';
import { hostCheck, hostNames, isListed, plugOf } from './hosts';
import { actionTimeout, delayRange } from './limits';
import { send } from './messages';
import { answerClient, fencerOf, refreshDevices } from './registry';
import { addRun, type RunResult } from './runs';

/** The time in ms for which a device's target list is cached. */
const LIST_AGE = 60_000;

/** Whether this node may run the action with this device. An `on_target` action can run only on the target itself. */
export function isEligible(
  machine: PacemakerMachine,
  device: FenceDevice,
  action: string,
  target: string,
  agents: Agents,
): boolean {
  const onTarget = agents.fence(machine, device.agent)?.onTarget?.includes(action) === true;
  return !onTarget || target === machine.pacemaker.nodeName;
}

/**
 * Whether a device can fence the target, from its configuration or cached list. Null means that the agent must be
 * queried.
 */
function canFence(world: World, machine: PacemakerMachine, device: FenceDevice, target: string, agents: Agents) {
  switch (hostCheck(device, agents.fence(machine, device.agent)?.actions)) {
    case 'none':
      return true;
    case 'static-list':
      return isListed(device, target);
    case 'dynamic-list': {
      const { hosts } = device;
      return hosts && world.now - hosts.at < LIST_AGE ? hosts.names.includes(plugOf(device, target)) : null;
    }
    case 'status':
      return null;
  }
}

/** The ids of the registered devices, in the fencer's hash table order. */
export function deviceIds(machine: PacemakerMachine): string[] {
  return hashOrder(Object.keys(machine.pacemaker.fencer?.devices ?? {}), (id) => id);
}

/** The local devices that are known to be able to fence the target, without running any agent. */
export function capableDevices(
  world: World,
  machine: PacemakerMachine,
  action: FencingAction,
  target: string,
  agents: Agents,
): string[] {
  const { devices } = fencerOf(machine);
  return deviceIds(machine).filter((id) => {
    const device = entryOf(devices, id) as FenceDevice;
    if (!isEligible(machine, device, action, target, agents)) return false;
    return (
      canFence(world, machine, device, target, agents) ?? (device.hosts?.names ?? []).includes(plugOf(device, target))
    );
  });
}

/** Replies to a fencing query, after running `list` or `status` on the devices whose targets are unknown. */
export function handleQuery(
  world: World,
  machine: PacemakerMachine,
  question: FencingQuestion,
  timeoutMs: Millis,
  agents: Agents,
): void {
  refreshDevices(world, machine);
  const { action, target } = question;
  const { devices } = fencerOf(machine);
  const open = deviceIds(machine).filter((id) => {
    const device = entryOf(devices, id) as FenceDevice;
    if (!isEligible(machine, device, action, target, agents)) return false;
    return canFence(world, machine, device, target, agents) === null;
  });
  for (const id of open) {
    const device = entryOf(devices, id) as FenceDevice;
    const check = hostCheck(device, agents.fence(machine, device.agent)?.actions);
    const how = check === 'dynamic-list' ? 'list' : 'status';
    const task = { kind: 'search', how, question } as const;
    addRun(
      world,
      machine,
      { device: id, action: how, target: how === 'list' ? null : target, timeoutMs, task },
      agents,
    );
  }
  if (open.length === 0) replyToQuery(world, machine, question, agents);
}

/** Handles a device's `list` or `status` result, and replies to the query once all devices have answered. */
export function onSearchRunEnded(
  world: World,
  machine: PacemakerMachine,
  run: { device: string; task: Extract<RunTask, { kind: 'search' }> },
  result: RunResult,
  agents: Agents,
): void {
  const { devices, runs } = fencerOf(machine);
  const device = entryOf(devices, run.device);
  const { how, question } = run.task;
  if (device) {
    if (how === 'list' && result.ok) device.hosts = { names: hostNames(result.stdout), at: world.now };
    else if (how === 'list') onListFailed(world, machine, run.device, device, result);
    else {
      // Exit status 2 means that the plug is off, so the device does know the target.
      const known = result.ok || result.rc === 2;
      device.hosts = { names: known ? [plugOf(device, question.target)] : [], at: world.now };
    }
  }
  const waits = plain(runs).some(({ task }) => task.kind === 'search' && task.question.id === question.id);
  if (!waits) replyToQuery(world, machine, question, agents);
}

/**
 * Handles a failed `list` action. Unless pcmk_host_check is set or a list is cached, the device uses `status` from then
 * on.
 */
function onListFailed(
  world: World,
  machine: PacemakerMachine,
  id: string,
  device: FenceDevice,
  { rc }: RunResult,
): void {
  device.hosts = { names: device.hosts?.names ?? [], at: world.now };
  if (device.parameters.pcmk_host_check !== undefined || device.hosts.names.length > 0) return;
  logMessage(world, machine, 'fenced', 'notice', `Disabling port list queries for ${id} (${rc}): Agent returned error`);
  device.unlisted = true;
}

function replyToQuery(world: World, machine: PacemakerMachine, question: FencingQuestion, agents: Agents): void {
  const { action, id, leader, target } = question;
  const found = capableDevices(world, machine, action, target, agents);
  if (leader === null) {
    answerClient(machine, id, { ok: true, stdout: found.join('\n'), rc: 0 });
    return;
  }
  const devices = found.map((each) => describeDevice(machine, each, action, target));
  send(world, machine, leader, { kind: 'offer', request: id, devices });
}

function describeDevice(machine: PacemakerMachine, id: string, action: FencingAction, target: string): OfferedDevice {
  const device = entryOf(fencerOf(machine).devices, id) as FenceDevice;
  const timeoutMs: OfferedDevice['timeoutMs'] = {};
  for (const each of ['reboot', 'off', 'on'] as const) {
    const own = actionTimeout(device, each);
    if (own !== undefined) timeoutMs[each] = own;
  }
  const { most } = delayRange(device, action, target);
  // A device counts as verified on the node where its resource runs, because it is monitored there.
  const verified = device.verified || machine.pacemaker.devices?.includes(id) === true;
  return { id, verified, required: action === 'on' && device.unfencing, timeoutMs, delayMs: most };
}
