/** How long a device waits, may take, and how often it is tried. */
import { randomInteger } from '../../kernel/random';
import type { FenceDevice } from '../../world/fencing';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { readInterval } from '../scheduler/values/interval';

/** How often an agent is run at most for an action, where nothing else is configured. */
const ATTEMPTS = 2;
const SECOND = 1000;
/** The agent isn't run again at once. */
export const RETRY_PAUSE = 1000;
/** Part of its time after which a failed run isn't repeated. */
const LATE = 0.7;

export const hasTimeToRetry = (spent: Millis, timeoutMs: Millis): boolean => spent < timeoutMs * LATE;

/** The agent's own name for an action: an agent without `reboot` turns off. */
export function agentAction(
  { parameters }: FenceDevice,
  action: string,
  actions: readonly string[] | undefined,
): string {
  const own = parameters[`pcmk_${action}_action`];
  if (own !== undefined) return own;
  return action === 'reboot' && actions !== undefined && !actions.includes('reboot') ? 'off' : action;
}

/** pcmk_ACTION_timeout; undefined where the request's own holds. */
export function actionTimeout({ parameters }: FenceDevice, action: string): Millis | undefined {
  return readInterval(parameters[`pcmk_${action}_timeout`]) ?? undefined;
}

export function actionAttempts({ parameters }: Readonly<Pick<FenceDevice, 'parameters'>>, action: string): number {
  const count = Number.parseInt(parameters[`pcmk_${action}_retries`] ?? '', 10);
  return count > 0 ? count : ATTEMPTS;
}

/** How many runs a device may have at once; 0 = any number. */
export function parallelRuns({ parameters }: FenceDevice): number {
  const count = Number.parseInt(parameters.pcmk_action_limit ?? '', 10);
  if (Number.isNaN(count) || count === 0) return 1;
  return Math.max(0, count);
}

const isHard = (action: string): boolean => action === 'off' || action === 'reboot';
const whole = (ms: Millis): Millis => Math.floor(ms / SECOND) * SECOND;

/** pcmk_delay_base: one time for all targets, or `node1:0s;node2:5s`. */
function baseDelay({ parameters }: FenceDevice, target: string): Millis {
  const text = parameters.pcmk_delay_base;
  if (text === undefined) return 0;
  if (!text.includes(':')) return whole(readInterval(text) ?? 0);
  const own = text
    .split(/[;\s]+/)
    .map((entry) => entry.split(':'))
    .find(([name, time]) => name === target && time !== undefined && time !== '');
  return whole(readInterval(own?.[1]) ?? 0);
}

/** The least and the most that a device waits before it acts on a target. Only what hurts is delayed. */
export function delayRange(device: FenceDevice, action: string, target: string): { least: Millis; most: Millis } {
  if (!isHard(action)) return { least: 0, most: 0 };
  const least = baseDelay(device, target);
  const most = whole(readInterval(device.parameters.pcmk_delay_max) ?? 0) || least;
  return { least: Math.min(least, most), most };
}

/** The delay of one run: random within its range, in whole seconds. */
export function chooseDelay(world: World, device: FenceDevice, action: string, target: string): Millis {
  const { least, most } = delayRange(device, action, target);
  return most > least ? least + randomInteger(world, 0, (most - least) / SECOND - 1) * SECOND : least;
}
