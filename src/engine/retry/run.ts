import { observe } from '../../analysis/judge/observe';
import { baselineOf } from '../../analysis/stress/baseline';
import { Fork } from '../../analysis/stress/fork';
import { clientSymptoms } from '../../analysis/stress/symptoms';
import type { Pause } from '../../kernel/runtime';
import { keepMoment } from '../../lab/grading/moments';
import { withHarm } from '../../views/account/account-view';
import { accountOfRun } from '../../views/account/accounts';
import type { CostsView } from '../../views/orders/order-view';
import type { World } from '../../world/world';
import type { Moments } from '../playback/playback';
import { measureCosts } from './costs';
import type { Episode } from './episode';
import type { RunView } from './retry-view';

export interface Run {
  readonly view: RunView;
  readonly moments: Moments;
}

function viewOf(fork: Fork, moments: Moments): RunView {
  let account = accountOfRun(moments);
  for (const service of fork.expected) {
    const count = clientSymptoms(fork, service, true).reduce(
      (sum, symptom) => sum + (symptom.kind === 'lost-writes' ? symptom.lost : 0),
      0,
    );
    if (count > 0)
      account = withHarm(account, { kind: 'lost-writes', subject: service.id, count, from: account.from, to: null });
  }
  return { account, end: fork.world.now, hasWritten: fork.expected.some(({ id }) => fork.workload?.hasWritten(id)) };
}

/** The copy's own client writes too, but a second count of lost writes would seem to contradict that of the orders. */
function withCosts(view: RunView, costs: CostsView | undefined, subject: string | undefined): RunView {
  if (!costs?.lost || subject === undefined) return { ...view, costs };

  const { from } = view.account;
  const account = withHarm(view.account, { kind: 'lost-writes', subject, count: costs.lost, from, to: null });
  return { ...view, account, costs };
}

/** Plays the steps in a copy until the cluster is at rest. Undefined if the first of them can't be taken. */
export async function runEpisode(
  start: World,
  steps: Episode['steps'],
  { pause, hasCustomers }: { pause: Pause; hasCustomers: boolean },
): Promise<Run | undefined> {
  const moments: [World, ...World[]] = [start];
  const baseline = { ...(await baselineOf(start)), world: start, observation: observe(start) };
  const fork = new Fork(baseline, (world, isNews) => {
    if (isNews) moments.push(world);
    else keepMoment(moments, world);
  });
  fork.sandbox.runtime.pause = pause;
  fork.write();
  const costs = hasCustomers ? measureCosts(fork.sandbox.runtime) : undefined;

  const since = fork.world.now;
  for (const [at, { after, action }] of steps.entries()) {
    if (since + after > fork.world.now) await fork.advanceTo(since + after);
    if (!('fault' in action)) await fork.sandbox.type(action);
    else if (!fork.inject(action.fault) && at === 0) return undefined;
    fork.look();
  }
  await fork.settle();
  moments.push(fork.world);
  return { view: withCosts(viewOf(fork, moments), costs?.(), fork.world.orders?.service), moments };
}
