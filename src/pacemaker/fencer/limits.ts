/** The delays, timeouts and retry limits of fence devices. */
import { randomInteger } from '../../kernel/random';
import type { DeviceConfiguration, FenceDevice } from '../../world/fencing';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { readInterval } from '../scheduler/values/interval';

/** The default number of attempts for a fence agent action. */
const ATTEMPTS = 2;
const SECOND = 1000;
/** The pause in ms before a failed fence agent is run again. */
export const RETRY_PAUSE = 1000;

/** How long after its start a run may still be retried. Of 40 s, the recording fence-agent-calls allows 26 but not 29. */
export const retryWindow = (timeoutMs: Millis): Millis => 0.7 * timeoutMs;

/** The action to pass to the agent: pcmk_ACTION_action if set, the deprecated parameter `action`, or `off` in place of an unsupported `reboot`. */
export function agentAction(
  { parameters }: Readonly<Pick<FenceDevice, 'parameters'>>,
  action: string,
  actions: readonly string[] | undefined,
): string {
  const own = parameters[`pcmk_${action}_action`];
  if (own !== undefined) return own;
  // Old configurations say action=reboot, which must not turn a request to power off into a reboot.
  const legacy = parameters.action ?? 'reboot';
  if (legacy !== 'reboot' && (action === 'reboot' || action === 'off')) return legacy;
  return action === 'reboot' && actions !== undefined && !actions.includes('reboot') ? 'off' : action;
}

/** The device's pcmk_ACTION_timeout; undefined if the request's timeout applies. */
export function actionTimeout({ parameters }: DeviceConfiguration, action: string): Millis | undefined {
  return readInterval(parameters[`pcmk_${action}_timeout`]) ?? undefined;
}

export function actionAttempts({ parameters }: Readonly<Pick<FenceDevice, 'parameters'>>, action: string): number {
  const count = Number.parseInt(parameters[`pcmk_${action}_retries`] ?? '', 10);
  return count > 0 ? count : ATTEMPTS;
}

/** The number of actions that a device may run at once (pcmk_action_limit); 0 means no limit. */
export function parallelRuns({ parameters }: FenceDevice): number {
  const count = Number.parseInt(parameters.pcmk_action_limit ?? '', 10);
  if (Number.isNaN(count) || count === 0) return 1;
  return Math.max(0, count);
}

const isDelayable = (action: string): boolean => action === 'off' || action === 'reboot';
const wholeSeconds = (ms: Millis): Millis => Math.floor(ms / SECOND) * SECOND;

/** pcmk_delay_base: one time for all targets, or `node1:0s;node2:5s`. */
function baseDelay({ parameters }: DeviceConfiguration, target: string): Millis {
  const text = parameters.pcmk_delay_base;
  if (text === undefined) return 0;
  if (!text.includes(':')) return wholeSeconds(readInterval(text) ?? 0);
  const own = text
    .split(/[;\s]+/)
    .map((entry) => entry.split(':'))
    .find(([name, time]) => name === target && time !== undefined && time !== '');
  return wholeSeconds(readInterval(own?.[1]) ?? 0);
}

/** The minimum and maximum delay before a device acts on a target. Only `off` and `reboot` are delayed. */
export function delayRange(
  device: DeviceConfiguration,
  action: string,
  target: string,
): { least: Millis; most: Millis } {
  if (!isDelayable(action)) return { least: 0, most: 0 };
  const least = baseDelay(device, target);
  const most = wholeSeconds(readInterval(device.parameters.pcmk_delay_max) ?? 0) || least;
  return { least: Math.min(least, most), most };
}

/** Picks a random delay within the device's range, in whole seconds. */
export function chooseDelay(world: World, device: FenceDevice, action: string, target: string): Millis {
  const { least, most } = delayRange(device, action, target);
  if (most === least || world.fenceDelay === 'shortest') return least;

  const spread = (most - least) / SECOND - 1;
  return least + (world.fenceDelay === 'longest' ? spread : randomInteger(world, 0, spread)) * SECOND;
}
