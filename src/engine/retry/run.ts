import { downtimeSince, outagesSince, servicesSeen } from '../../analysis/judge/downtime';
import { observe } from '../../analysis/judge/observe';
import { baselineOf } from '../../analysis/stress/baseline';
import { Fork } from '../../analysis/stress/fork';
import { clientSymptoms } from '../../analysis/stress/symptoms';
import type { Pause } from '../../kernel/runtime';
import { keepMoment } from '../../lab/grading/moments';
import { machineNamed } from '../../views/fence-view';
import { fencingsOf } from '../../views/fencings';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { Moments } from '../playback/playback';
import type { Episode } from './episode';
import type { RunView } from './retry-view';

export interface Run {
  readonly view: RunView;
  readonly moments: Moments;
}

/** The machine whose power was cut counts, whichever node was meant. */
function fencingsIn({ world, observer }: Fork, since: Millis): RunView['fencings'] {
  const all = fencingsOf(observer.entries, (node) => machineNamed(world, node)).flatMap(({ target, end, hit }) => {
    if (hit) return { machine: hit.machine ?? target, at: hit.time - since, ok: true };
    return end?.kind === 'pacemaker.fenced' ? { machine: target, at: end.time - since, ok: end.facts.ok } : [];
  });
  return all.filter((one) => one === all.find(({ machine, ok }) => machine === one.machine && ok === one.ok));
}

function viewOf(fork: Fork, since: Millis, doubled: ReadonlySet<string>): RunView {
  const { latest } = fork.observer;
  const lost = fork.expected
    .flatMap((service) => clientSymptoms(fork, service, true))
    .reduce((sum, symptom) => sum + (symptom.kind === 'lost-writes' ? symptom.lost : 0), 0);
  const hasWritten = fork.expected.some(({ id }) => fork.workload?.hasWritten(id));
  return {
    outages: outagesSince(servicesSeen(latest), since, latest.world.now).map(({ from, to }) => ({
      from: from - since,
      to: to - since,
    })),
    downtime: downtimeSince(since, latest),
    fencings: fencingsIn(fork, since),
    lostWrites: hasWritten || lost > 0 ? lost : null,
    doubled: [...doubled],
  };
}

/** Plays the steps in a copy until the cluster is at rest. Undefined if the first of them can't be taken. */
export async function runEpisode(start: World, steps: Episode['steps'], pause?: Pause): Promise<Run | undefined> {
  const moments: [World, ...World[]] = [start];
  const doubled = new Set<string>();
  const baseline = { ...(await baselineOf(start)), world: start, observation: observe(start) };
  const fork = new Fork(baseline, (world, isNews) => {
    if (isNews) moments.push(world);
    else keepMoment(moments, world);
    for (const { kind, what } of world.watch?.standing ?? [])
      if (kind === 'active-twice' || kind === 'mounted-twice') doubled.add(what);
  });
  fork.sandbox.runtime.pause = pause;
  fork.write();

  const since = fork.world.now;
  for (const [at, { after, action }] of steps.entries()) {
    if (since + after > fork.world.now) await fork.advanceTo(since + after);
    if (!('fault' in action)) await fork.sandbox.type(action);
    else if (!fork.inject(action.fault) && at === 0) return undefined;
    fork.look();
  }
  await fork.settle();
  return { view: viewOf(fork, since, doubled), moments: [...moments, fork.world] };
}
