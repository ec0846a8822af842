/** Limits the actions that a transition runs at once while a node is busy, as under the `load` fault. */
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { liveCib } from '../cib/live';
import { type PacemakerMachine, partition } from '../peers';
import { clusterOption } from './options';

/** Default of `load-threshold`, as a fraction of one processor. */
const TARGET = 0.8;
/** Load counts as high above this multiple of the threshold. */
const HIGH = 2;

function isBusy({ cpus, load = 0 }: Machine, target: number): boolean {
  return load > HIGH * target * cpus;
}

/** The most actions that may be in flight, or 0 for no limit. `configured` is the value of batch-limit. */
export function jobLimit(world: World, dc: PacemakerMachine, configured: number): number {
  const members = partition(world, dc.name);
  if (members.every(({ load }) => load === undefined)) return configured;
  const cib = liveCib(dc);
  const percent = Number.parseFloat((cib && clusterOption(cib, 'load-threshold')) ?? '');
  const target = percent > 0 ? percent / 100 : TARGET;
  if (!members.some((machine) => isBusy(machine, target))) return configured;
  const limit = Math.max(1, Math.floor(members.length / 2));
  return configured === 0 ? limit : Math.min(configured, limit);
}
