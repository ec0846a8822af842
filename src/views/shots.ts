import { entryOf } from '../kernel/records';
import { maxAttempts } from '../pacemaker/controller/fencing';
import { hasPacemaker } from '../pacemaker/peers';
import type { Machine } from '../world/machine';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import type { MachineView } from './cluster-view';
import { effectOf, isRejoin, machineNamed } from './fence-view';
import { type Fencing, fencingsOf } from './fencings';
import type { ShotView, WaitView } from './mechanism-view';

/** The cluster tries again at once. A later request is a new fencing, perhaps with a repaired device. */
const RETRY_MS = 5_000;

function followsFailure({ request }: Fencing, before: Fencing | undefined): boolean {
  if (!before?.end || stateOf(before) !== 'failed') return false;

  return request.time - before.end.time <= RETRY_MS;
}

/** A run doesn't record when its delay began, but the fencer logs that. A later level's begins long after the request. */
function delayStartOn({ log }: Machine, { request }: Fencing, device: string): Millis {
  const notice = `targeting ${request.facts.node} using ${device} for `;
  const entry = log.findLast(({ time, message }) => time < request.time || message.includes(notice));

  return Math.max(request.time, entry?.time ?? 0);
}

interface Progress {
  readonly device: string;
  readonly wait: WaitView;
  /** The fencer has started the agent again, after it failed. */
  readonly isRerun?: boolean;
}

/** Who is working on an unfinished fencing, with which device, and what they are waiting for. */
function progressOf(world: World, fencing: Fencing): Progress | null {
  const { request, target } = fencing;
  const base = { subject: target, since: request.time };
  for (const executor of Object.values(world.machines))
    for (const { task, device, startedAt, dueAt, timeoutMs, begun } of executor.pacemaker?.fencer?.runs ?? []) {
      if (task.kind !== 'fence' || task.leader !== request.machine || task.target !== request.facts.node) continue;

      const machine = executor.name;
      if (startedAt === null) {
        const since = delayStartOn(executor, fencing, device);
        return { device, wait: { ...base, kind: 'fence-delay', machine, since, until: dueAt } };
      }
      return {
        device,
        wait: { ...base, kind: 'fence-agent', machine, since: startedAt, until: startedAt + timeoutMs },
        isRerun: begun > 1,
      };
    }
  const machine = request.machine ?? '';
  const requests = entryOf(world.machines, machine)?.pacemaker?.fencer?.requests;
  const id = requests?.find((each) => each.target === request.facts.node)?.id;
  const timeout = world.queue.find(({ key }) => key === `fencer.timeout:${id}:watchdog`);
  return timeout ? { device: 'watchdog', wait: { ...base, kind: 'self-fence', machine, until: timeout.time } } : null;
}

function stateOf({ end }: Fencing): ShotView['state'] {
  if (!end) return 'pending';
  if (end.kind !== 'pacemaker.fenced') return 'abandoned';
  return end.facts.ok ? 'done' : 'failed';
}

function exhaustion(world: World, { request }: Fencing): Pick<ShotView, 'reachedLimit'> {
  const leader = entryOf(world.machines, request.machine ?? '');
  if (!hasPacemaker(leader) || leader.pacemaker.controller.dc !== leader.pacemaker.nodeName) return {};

  const failures = entryOf(leader.pacemaker.controller.fencingFailures, String(request.facts.node)) ?? 0;
  const limit = maxAttempts(leader);
  return failures >= limit ? { reachedLimit: limit } : {};
}

/** The latest attempt to fence each node, while it still explains the state of the cluster, and its timer. */
export function shotsOf(world: World, machines: Readonly<Record<string, MachineView>>) {
  const fencings = fencingsOf(world.history, (node) => machineNamed(world, node));
  const shots: ShotView[] = [];
  const waits: WaitView[] = [];
  for (const fencing of new Map(fencings.map((each) => [each.target, each])).values()) {
    const { request, target, end } = fencing;
    const leader = request.machine ?? '';
    const state = stateOf(fencing);
    const isCurrent =
      end && state === 'abandoned'
        ? !world.history.some((entry) => entry.id > end.id && isRejoin(entry, String(request.facts.origin), leader))
        : entryOf(machines, target)?.fence?.state === state;
    const progress = end ? null : progressOf(world, fencing);
    if (!isCurrent && !progress) continue;

    const { by, device, victim: hit } = effectOf(world, fencing);
    const before = fencings.findLast((each) => each.target === target && each !== fencing);
    const isRetry = progress?.isRerun || (state === 'pending' && followsFailure(fencing, before));
    if (progress) waits.push(progress.wait);
    shots.push({
      by: progress?.wait.machine ?? by,
      target,
      state,
      action: request.facts.action === 'off' ? 'off' : 'reboot',
      device: progress?.device ?? device?.ids.join(', ') ?? null,
      hit: state === 'failed' && hit === target ? null : hit,
      ...(isRetry && { isRetry }),
      ...(state === 'failed' && entryOf(machines, target)?.state === 'unclean' && exhaustion(world, fencing)),
    });
  }
  return { shots: shots.sort((a, b) => Number(a.target > b.target) - Number(a.target < b.target)), waits };
}
