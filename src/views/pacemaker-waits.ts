import { sitesOf } from '../analysis/health/sites';
import { primitiveId } from '../analysis/judge/roles';
import { matchesKind } from '../kernel/history-kinds';
import { entryOf } from '../kernel/records';
import { dampeningOf } from '../pacemaker/attributes/table';
import { timeOption } from '../pacemaker/controller/options';
import { startDelayOf } from '../pacemaker/executor/start-delay';
import type { PacemakerMachine } from '../pacemaker/peers';
import type { PendingEvent } from '../world/event';
import type { World } from '../world/world';
import type { UnnoticedView, Wait } from './mechanism-view';
import { isOperation } from './steps';

/** Anything shorter would only flicker. */
const NOTICEABLE_MS = 1000;
/** A recurring monitor that has run for this long, with nothing but its timeout ahead, is hanging. */
const HANGING_MS = 3000;

/** The DC always has a recheck ahead. It matters if a failure expires or a rule changes its value by then. */
function recheckWait(world: World, dc: string, time: number): Wait | null {
  const due = sitesOf(world)
    .find(({ machine }) => machine.name === dc)
    ?.model.recheckAt();
  if (!due || due * 1000 > world.epoch + time) return null;
  return { kind: 'recheck', since: world.history.findLast(({ kind }) => matchesKind(kind, ['resource.*']))?.time ?? 0 };
}

/** A recurring monitor matters only if it has news, which the cluster can learn in no other way. */
export function pacemakerWait(
  world: World,
  machine: PacemakerMachine,
  { type, payload, time }: PendingEvent,
  unnoticed: readonly UnnoticedView[],
): Wait | null {
  const { executor, controller, startedAt } = machine.pacemaker;
  const { key = '', name = '', callId } = (payload ?? {}) as { key?: string; name?: string; callId?: number };
  const lasting = (kind: Wait['kind'], length: number, subject?: string): Wait | null =>
    length >= NOTICEABLE_MS ? { kind, subject, since: time - length } : null;
  const withNews = (kind: Wait['kind'], id: string, length: number): Wait | null =>
    unnoticed.some((each) => each.machine === machine.name && each.resource === primitiveId(id))
      ? { kind, subject: primitiveId(id), since: time - length }
      : null;
  switch (type) {
    case 'pacemaker.recurring': {
      const monitor = entryOf(executor.recurring, key);
      if (!monitor || executor.running.some(({ resource }) => resource === monitor.resource)) return null;
      return withNews('monitor', monitor.resource, monitor.intervalMs);
    }
    case 'pacemaker.operation': {
      const run = executor.running.find((each) => each.callId === callId);
      if (!run || isOperation(run.operation)) return null;
      const length = time - (run.startedAt ?? time);
      const isHanging = length >= run.timeoutMs && world.now - (time - length) >= HANGING_MS;
      return run.repeated && !isHanging
        ? withNews('monitoring', run.resource, length)
        : lasting('action', length, `${run.resource} ${run.operation}`);
    }
    case 'pacemaker.start-delay': {
      const run = executor.delayed?.find((each) => each.callId === callId);
      return run ? lasting('start-delay', startDelayOf(run.parameters), run.resource) : null;
    }
    case 'pacemaker.recheck':
      return recheckWait(world, machine.name, time);
    case 'attrd.write':
      return lasting('dampen', dampeningOf(machine, name) ?? 0, name);
    case 'pacemaker.scheduler':
      return lasting('transition-delay', timeOption(machine, 'transition-delay', 0));
    case 'pacemaker.dc-timeout':
      return controller.dc === null ? { kind: 'election', since: startedAt } : null;
    default:
      return null;
  }
}
