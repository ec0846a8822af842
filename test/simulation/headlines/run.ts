/** Plays one random run, and holds the page's headlines against the terminal at random moments. */
import { followLabOrders } from '../../../src/analysis/orders/lab-orders';
import { runFullTrials } from '../../../src/engine/feeds/full-trials';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import { declaredServiceOf } from '../../../src/engine/labs/declared-service';
import { TimelineBranch } from '../../../src/engine/timeline/branch';
import type { PublicView } from '../../../src/engine/view';
import { LineSandbox } from '../../../src/explain/work/line-sandbox';
import { injectFault } from '../../../src/faults/inject';
import { randomInteger, seedRandom } from '../../../src/kernel/random';
import type { Lab } from '../../../src/lab/format/model';
import { play } from '../../../src/lab/prover/play';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { ordersOf } from '../../../src/views/orders/orders';
import type { World } from '../../../src/world/world';
import { courseLab } from '../../integration/changes/attempt';
import { type Pick, randomMishap } from './mishaps';
import { SANDBOXES, type Scene } from './scenes';
import { Terminal } from './terminal';

export interface Moment {
  readonly view: PublicView;
  /** What led to it. */
  readonly story: string;
  terminal(): Terminal;
  /** The view once this much time has passed, in a copy. */
  after(ms: number): Promise<PublicView>;
}

const PAUSES_MS = [200, 700, 1500, 2500, 4000, 7000, 15_000, 45_000];
const MISHAPS = 3;
const MOMENTS_PER_MISHAP = 4;

function picker(seed: number): Pick {
  const state = { random: seedRandom(seed) } as World;
  return <Item>(items: readonly Item[]) => items[randomInteger(state, 0, Math.max(items.length, 1) - 1)] as Item;
}

/** A lab is solved, solved wrongly, or left half done. */
async function begin(scene: Scene, pick: Pick): Promise<{ world: World; lab?: Lab; story: string }> {
  if (SANDBOXES.includes(scene)) return { world: await startWorld(scene.name, 1), story: scene.name };

  const { lab, start } = await courseLab(scene.name);
  const { file, steps } = pick(pick([lab.solutions, lab.solutions, [...lab.solutions, ...lab.nearMisses]]));
  const length = pick([steps.length, steps.length, steps.length, pick([...steps.keys()])]);
  const worlds = await play(lab, start, steps.slice(0, length), file);
  return { world: worlds.at(-1) ?? start, lab, story: `${scene.name}, ${length} steps of ${file}` };
}

/** `slip` is typed on node1 before the first fault. */
export async function* momentsOf(scene: Scene, seed: number, slip?: string): AsyncGenerator<Moment> {
  const pick = picker(seed);
  const { world: start, lab, story: opening } = await begin(scene, slip ? (items) => items[0] as never : pick);
  const story = [`${opening} (seed ${seed})`];
  const sandbox = new LineSandbox(start);
  const { runtime } = sandbox;
  const branch = new TimelineBranch();
  branch.follow(runtime);

  let ledger = scene.orders ? followLabOrders(start) : undefined;
  if (ledger)
    runtime.kernel.subscribe((world) => {
      ledger = followLabOrders(world, ledger, world.cause);
    });

  const declared = lab && declaredServiceOf(lab, true);
  async function viewOf(world: World, earlier: World[], isTried: boolean): Promise<PublicView> {
    const untried = sceneViewOf(world, earlier, undefined, declared);
    const trials = isTried && untried.health.state === 'unknown' ? await runFullTrials(world) : undefined;
    const view = trials ? sceneViewOf(world, earlier, trials, declared) : untried;
    return { ...view, labId: lab?.id ?? null, orders: ledger ? ordersOf(world, ledger) : null };
  }

  async function momentAfter(ms: number, isTried: boolean): Promise<Moment> {
    await sandbox.wait(ms);
    story.push(`wait ${ms} ms`);

    const { world } = runtime;
    const earlier = [...branch.leadingTo(world)].reverse();
    return {
      view: await viewOf(world, earlier, isTried),
      story: story.join('; '),
      terminal: () => new Terminal(scene, world, earlier),
      async after(later) {
        const copy = new LineSandbox(world);
        await copy.wait(later);
        return viewOf(copy.world, [...earlier, world], isTried);
      },
    };
  }

  await sandbox.wait(15_000);
  if (slip) {
    await sandbox.step({ machine: 'node1', command: slip, user: 'root' });
    story.push(slip);
  }

  let moment = await momentAfter(15_000, true);
  yield moment;
  for (let round = 0; round < MISHAPS; round++) {
    const mishap = randomMishap(moment.view, pick);
    story.push(JSON.stringify(mishap));
    if ('kind' in mishap) runtime.transact((world) => injectFault(world, mishap));
    else await sandbox.step({ ...mishap, user: 'root' });

    for (let count = 1; count <= MOMENTS_PER_MISHAP; count++) {
      moment = await momentAfter(pick(PAUSES_MS), count === MOMENTS_PER_MISHAP);
      yield moment;
    }
  }
}
