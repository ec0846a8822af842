import { strftime } from '../machine/strftime';
import type { World } from '../world/world';

/** Unix time in ms at this simulated moment. */
export function unixMs(world: World): number {
  return world.epoch + world.now;
}

export function unixSeconds(world: World): number {
  return Math.floor(unixMs(world) / 1000);
}

/** Formats a time like ctime(), as in `Sun Nov 22 11:36:48 2026`, in the zone `zoneMinutes` east of UTC. */
export function ctime(ms: number, zoneMinutes = 0): string {
  return strftime('%c', ms + zoneMinutes * 60_000);
}

/** Formats a time as crm_mon and crmadmin print it for pacemakerd: `2026-11-22 11:36:48Z`. */
export function isoTime(ms: number): string {
  return `${new Date(ms).toISOString().slice(0, 19).replace('T', ' ')}Z`;
}

const UNITS = [
  [86_400_000, 'd'],
  [3_600_000, 'h'],
  [60_000, 'm'],
] as const;

/**
 * Formats a duration as status displays do: `10s`, `1m30s`, `1.500s`, `367ms`. Without `wholeUnits`, exactly one unit
 * is written in the next smaller unit, so a minute is `60s`.
 */
export function readableDuration(ms: number, wholeUnits = false): string {
  const exceeds = (size: number) => left > size || (wholeUnits && left === size);
  let text = '';
  let left = ms;
  for (const [size, unit] of UNITS) {
    if (!exceeds(size)) continue;
    text += `${Math.floor(left / size)}${unit}`;
    left %= size;
  }
  if (exceeds(1000)) {
    const rest = left % 1000;
    return `${text}${Math.floor(left / 1000)}${rest === 0 ? '' : `.${String(rest).padStart(3, '0')}`}s`;
  }
  return left > 0 ? `${text}${left}ms` : text;
}
