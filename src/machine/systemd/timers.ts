import { cancelEvent, schedule } from '../../kernel/events';
import { randomInteger } from '../../kernel/random';
import { entryOf } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { JobResult, TimerState, UnitState } from '../../world/unit';
import type { World } from '../../world/world';
import { DAY, MINUTE, systemdSpan } from '../duration';
import { makeDirectory, peekInode, writeFile } from '../files';
import { machineZone } from '../localtime';
import { readQuantity } from '../quantity';
import { nextElapse, parseCalendar } from './calendar';
import { graphOf } from './dependencies';
import { forgetUnit } from './forget';
import { ensureState, loadStateOf, setActive, statusName, unitDefinition, unitLog, unitNames } from './state';

declare module '../../kernel/events' {
  interface EventMap {
    /** A timer unit elapses. */
    'unit.elapse': { machine: string; unit: string };
  }
}

/** The monotonic timer settings, each of which counts from a different event. */
const SPANS = ['OnActiveSec', 'OnBootSec', 'OnStartupSec', 'OnUnitActiveSec', 'OnUnitInactiveSec'] as const;
type Base = (typeof SPANS)[number];

/** The unit that a timer, path or socket unit starts. */
export function triggeredUnit(machine: Machine, unit: string): string | undefined {
  return graphOf(machine).dependencies(machine, unit, 'Triggers')[0];
}

const isInactive = (state: UnitState | undefined) =>
  state === undefined || state.active === 'inactive' || state.active === 'failed';

/** Starts a timer unit. */
export function startTimer(world: World, machine: Machine, unit: string): JobResult {
  const state = ensureState(world, machine, unit);
  const trigger = triggeredUnit(machine, unit) ?? '';
  if (loadStateOf(machine, trigger) !== 'loaded') {
    unitLog(world, machine, unit, `${unit}: Refusing to start, unit ${trigger} to trigger not loaded.`, 3);
    unitLog(world, machine, unit, `Failed to start ${statusName(machine, unit)}.`, 3);
    return 'failed';
  }
  // Load the triggered unit, whose state systemd keeps while a timer refers to it.
  ensureState(world, machine, trigger);
  state.timer = { last: stampOf(world, machine, unit), next: null };
  setActive(world, machine, unit, 'active', 'waiting');
  unitLog(world, machine, unit, `Started ${statusName(machine, unit)}.`);
  scheduleElapse(world, machine, unit, state.timer, true);
  return 'done';
}

export function stopTimer(world: World, machine: Machine, unit: string): void {
  cancelEvent(world, elapseKey(machine, unit));
  delete entryOf(machine.units, unit)?.timer;
}

/** Schedules a timer's next elapse. `fresh` is true if the timer has just been started. */
function scheduleElapse(world: World, machine: Machine, unit: string, timer: TimerState, fresh: boolean): void {
  const definition = unitDefinition(machine, unit);
  const now = world.epoch + world.now;
  const since = world.epoch + (entryOf(machine.units, unit)?.activeSince ?? world.now);
  const bootedAt = world.epoch + machine.bootedAt;
  const trigger = entryOf(machine.units, triggeredUnit(machine, unit) ?? '');
  const begun = trigger?.starts.at(-1);
  const latest = (time: number | null | undefined) =>
    Math.max(time === null || time === undefined ? 0 : world.epoch + time, timer.last ?? 0);
  const bases: Record<Base, number> = {
    OnActiveSec: since,
    OnBootSec: bootedAt,
    OnStartupSec: bootedAt,
    OnUnitActiveSec: latest(begun),
    OnUnitInactiveSec: latest(begun === undefined || !isInactive(trigger) ? undefined : trigger?.since),
  };
  const moments: number[] = [];
  let lasting = false;
  for (const base of SPANS) {
    const again = base === 'OnUnitActiveSec' || base === 'OnUnitInactiveSec';
    for (const text of definition.all('Timer', base)) {
      const span = readQuantity(text, systemdSpan);
      if (span === undefined || !Number.isFinite(span)) continue;
      lasting ||= again;
      if (bases[base] === 0) continue;
      const next = bases[base] + Math.round(span);
      // Timers relative to boot or to their own activation elapse only once.
      if (again || fresh || next > now) moments.push(next);
    }
  }
  for (const text of definition.all('Timer', 'OnCalendar')) {
    const spec = parseCalendar(text);
    const next = spec && nextElapse(spec, timer.last ?? since, machineZone(machine));
    if (next !== undefined && next !== null) moments.push(Math.max(next, bootedAt));
  }
  cancelEvent(world, elapseKey(machine, unit));
  const state = ensureState(world, machine, unit);
  if (moments.length === 0) {
    timer.next = null;
    state.sub = 'elapsed';
    if (!lasting && !definition.flag('Timer', 'RemainAfterElapse', true)) {
      const started = triggeredUnit(machine, unit);
      setActive(world, machine, unit, 'inactive', 'dead');
      forgetUnit(world, machine, unit);
      if (started !== undefined) forgetUnit(world, machine, started);
    }
    return;
  }
  const delay = definition.span('Timer', 'RandomizedDelaySec', 0) ?? 0;
  timer.next = Math.min(...moments) + (delay > 0 ? randomInteger(world, 0, delay) : 0);
  state.sub = 'waiting';
  const accuracy = definition.span('Timer', 'AccuracySec', MINUTE) ?? DAY;
  schedule(
    world,
    Math.max(0, wakeTime(machine, Math.max(timer.next, now), accuracy) - now),
    'unit.elapse',
    { machine: machine.name, unit },
    { machine: machine.name, key: elapseKey(machine, unit) },
  );
}

/**
 * Returns when a timer actually fires within its `AccuracySec=` window. Like systemd, it prefers a machine-specific
 * offset within the minute, then within ten seconds, and so on.
 */
function wakeTime(machine: Machine, moment: number, accuracy: number): number {
  const latest = moment + accuracy;
  const own = Number.parseInt(machine.machineId.slice(0, 8), 16) % MINUTE;
  for (const step of [MINUTE, 10_000, 1000, 250]) {
    let time = Math.floor(latest / step) * step + (own % step);
    if (time >= latest) time -= step;
    if (time >= moment) return time;
  }
  return latest;
}

/** Marks a timer as elapsed and returns the unit to start. Returns undefined if the timer is no longer active. */
export function elapse(world: World, machine: Machine, unit: string): string | undefined {
  const state = entryOf(machine.units, unit);
  if (!state?.timer || state.active !== 'active') return undefined;
  state.timer.last = world.epoch + world.now;
  state.timer.next = null;
  state.sub = 'running';
  if (unitDefinition(machine, unit).flag('Timer', 'Persistent', false)) writeStamp(world, machine, unit);
  return triggeredUnit(machine, unit);
}

/** Reschedules the timers that trigger a unit, after that unit has started or stopped. */
export function rearmTimers(world: World, machine: Machine, trigger: string): void {
  for (const unit of unitNames(machine)) {
    if (!unit.endsWith('.timer')) continue;
    const state = entryOf(machine.units, unit);
    if (!state?.timer || state.active !== 'active') continue;
    const isDue = state.sub === 'running' ? isInactive(entryOf(machine.units, trigger)) : countsFromUnit(machine, unit);
    if (isDue && triggeredUnit(machine, unit) === trigger) scheduleElapse(world, machine, unit, state.timer, false);
  }
}

function countsFromUnit(machine: Machine, unit: string): boolean {
  const definition = unitDefinition(machine, unit);
  return definition.all('Timer', 'OnUnitActiveSec').length + definition.all('Timer', 'OnUnitInactiveSec').length > 0;
}

const stampPath = (unit: string) => `/var/lib/systemd/timers/stamp-${unit}`;

/** Returns when a timer with `Persistent=` last elapsed, even in an earlier boot. Returns null for other timers. */
function stampOf(world: World, machine: Machine, unit: string): number | null {
  if (!unitDefinition(machine, unit).flag('Timer', 'Persistent', false)) return null;
  const stamp = peekInode(machine, stampPath(unit));
  if (stamp?.kind === 'file') return stamp.mtime;
  writeStamp(world, machine, unit);
  return null;
}

function writeStamp(world: World, machine: Machine, unit: string): void {
  const time = world.epoch + world.now;
  if (!peekInode(machine, '/var/lib/systemd/timers'))
    makeDirectory(machine, '/var/lib/systemd/timers', { time, parents: true });
  writeFile(machine, stampPath(unit), '', { time });
}

function elapseKey(machine: Machine, unit: string): string {
  return `unit.elapse:${machine.name}:${unit}`;
}
