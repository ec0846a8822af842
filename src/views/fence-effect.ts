import { entryOf } from '../kernel/records';
import type { HistoryEntry } from '../world/history';
import type { World } from '../world/world';
import { type Fencing, isDown } from './fencings';

interface Device {
  readonly id: string;
  readonly agent: string | undefined;
  /** With those that succeeded just before it, as the devices of one level do. */
  readonly ids: readonly string[];
}

/** These take away a node's disks and leave it running. */
const FABRIC_AGENTS = /^fence_(scsi|mpath)$/;

/** Cached by a fencing's end, because the log is trimmed as it grows. */
const devices = new WeakMap<HistoryEntry, Device | null>();

/** The last device that the fencer of `executor` used for a fencing that has ended, according to its log. */
export function deviceOf(world: World, { request, end }: Fencing, executor: string): Device | null {
  if (!end) return null;
  const known = devices.get(end);
  if (known !== undefined) return known;
  const using = ` targeting ${request.facts.node} using `;
  const selfFence = ` for ${request.facts.node} to self-fence`;
  const lines = (entryOf(world.machines, executor)?.log ?? []).filter(
    ({ time, message }) =>
      time >= request.time && time <= end.time && (message.includes(using) || message.includes(selfFence)),
  );
  const idOf = ({ message }: { message: string }) => message.split(using)[1]?.split(' ')[0] ?? 'watchdog';
  const id = lines.map(idOf).at(-1);
  const results = lines.filter(({ message }) => message.includes("Operation '"));
  const succeeded = results.slice(results.findLastIndex(({ message }) => !message.endsWith(' returned 0')) + 1);

  const [registered] = Object.values(world.machines).flatMap(
    ({ pacemaker }) => entryOf(pacemaker?.fencer?.devices, id ?? '') ?? [],
  );
  const device =
    id === undefined ? null : { id, agent: registered?.agent, ids: [...new Set([...succeeded.map(idOf), id])] };
  devices.set(end, device);
  return device;
}

/** The machine whose power a fencing has cut. A watchdog or a disk reservation cannot reach another machine. */
export function victimOf({ hit, target }: Fencing, device: Device | null): string | null {
  if (!hit || FABRIC_AGENTS.test(device?.agent ?? '')) return null;
  return device?.id === 'watchdog' && hit.machine !== target ? null : hit.machine;
}

/** Whether a fencing was reported to have switched its target off, although that kept running. */
export function hasMissed({ history, machines }: World, fencing: Fencing, device: Device | null): boolean {
  const { request, target, end } = fencing;
  if (!end?.facts.ok || FABRIC_AGENTS.test(device?.agent ?? '')) return false;
  // The device might have been a fabric device.
  if (device?.id !== 'watchdog' && !device?.agent && !fencing.hit) return false;
  // A watchdog may have reset the node, and the node may have booted, before the others asked for it.
  const upAgain = device?.id === 'watchdog' || device?.agent === 'fence_sbd' ? 'quorum.gained' : 'power.on';
  const last = history.findLast(
    (entry) =>
      entry.machine === target && (isDown(entry) ? entry.id < end.id : entry.kind === upAgain && entry.id < request.id),
  );
  if (last) return !isDown(last);

  // It may have been down since before the history begins, as a rehearsal's lost node is.
  const next = history.find(
    (entry) => entry.machine === target && entry.id > request.id && (isDown(entry) || entry.kind === 'power.on'),
  );
  return next ? isDown(next) : !['off', 'crashed'].includes(entryOf(machines, target)?.power ?? 'off');
}
