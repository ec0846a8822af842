import { entryOf } from '../../kernel/records';
import { isListed, plugOf } from '../../pacemaker/fencer/hosts';
import type { World } from '../../world/world';
import { deviceOf, victimOf } from './fence-effect';
import { isRejoin, machineNamed } from './fence-view';
import { type Fencing, fencingsOf } from './fencings';
import type { ShotView, WaitView } from './mechanism-view';
import type { MachineView } from './view';

/** Who is working on an unfinished fencing, with which device, and what they are waiting for. */
function progressOf(world: World, { request, target }: Fencing): { device: string; wait: WaitView } | null {
  const base = { subject: target, since: request.time };
  for (const { name: machine, pacemaker } of Object.values(world.machines))
    for (const { task, device, startedAt, dueAt, timeoutMs } of pacemaker?.fencer?.runs ?? []) {
      if (task.kind !== 'fence' || task.leader !== request.machine || task.target !== request.facts.node) continue;
      if (startedAt === null) return { device, wait: { ...base, kind: 'fence-delay', machine, until: dueAt } };
      return {
        device,
        wait: { ...base, kind: 'fence-agent', machine, since: startedAt, until: startedAt + timeoutMs },
      };
    }
  const machine = request.machine ?? '';
  const requests = entryOf(world.machines, machine)?.pacemaker?.fencer?.requests;
  const id = requests?.find((each) => each.target === request.facts.node)?.id;
  const timeout = world.queue.find(({ key }) => key === `fencer.timeout:${id}:watchdog`);
  return timeout ? { device: 'watchdog', wait: { ...base, kind: 'self-fence', machine, until: timeout.time } } : null;
}

/**
 * The machine that a host map has sent a fencing to instead of its target, once that machine has lost power. This needs
 * no result, which a node that cuts its own power never gets.
 */
function misdirectionOf(world: World, { request, end }: Fencing, fencings: readonly Fencing[]) {
  const node = String(request.facts.node);
  const devices = Object.values(world.machines).flatMap(({ pacemaker }) =>
    Object.entries(pacemaker?.fencer?.devices ?? {}),
  );
  for (const cut of world.history) {
    if (cut.kind !== 'power.off' || cut.id < request.id || (end && cut.id > end.id)) continue;
    const [device] = devices.find(([, each]) => isListed(each, node) && plugOf(each, node) === cut.machine) ?? [];
    if (device && !fencings.some(({ hit }) => hit === cut)) return { device, hit: cut.machine };
  }
  return null;
}

function stateOf({ end }: Fencing): ShotView['state'] {
  if (!end) return 'pending';
  if (end.kind !== 'pacemaker.fenced') return 'abandoned';
  return end.facts.ok ? 'done' : 'failed';
}

/** The latest attempt to fence each node, while it still explains the state of the cluster, and its timer. */
export function shotsOf(world: World, machines: Readonly<Record<string, MachineView>>) {
  const fencings = fencingsOf(world.history, (node) => machineNamed(world, node));
  // A fencing that is still in its delay cannot have cut anyone's power.
  const fired = fencings.filter((each) => each.end || progressOf(world, each)?.wait.kind !== 'fence-delay');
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
    const by = progress?.wait.machine ?? (end?.facts.by ? machineNamed(world, String(end.facts.by)) : leader);
    const device = deviceOf(world, fencing, by);
    const misdirection = misdirectionOf(world, fencing, fired);
    const hit = victimOf(fencing, device) ?? misdirection?.hit ?? null;
    if (progress) waits.push(progress.wait);
    shots.push({
      by,
      target,
      state,
      action: request.facts.action === 'off' ? 'off' : 'reboot',
      device: progress?.device ?? device?.id ?? misdirection?.device ?? null,
      hit: progress?.wait.kind === 'fence-delay' || state === 'failed' ? null : hit,
    });
  }
  return { shots: shots.sort((a, b) => Number(a.target > b.target) - Number(a.target < b.target)), waits };
}
