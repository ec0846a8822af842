/** Runs faults in a practice cluster, and records it as the page does. */
import { sceneViewOf } from '../../src/engine/feeds/scene-view';
import { TimelineBranch } from '../../src/engine/timeline/branch';
import { LineSandbox } from '../../src/explain/work/line-sandbox';
import type { Fault } from '../../src/faults/fault';
import { injectFault } from '../../src/faults/inject';
import { startWorld } from '../../src/lab/worlds/worlds';
import { accountsOf } from '../../src/views/account/accounts';

export type Mishap = Fault | { readonly machine: string; readonly command: string };

export const practiceRun = (cluster: string) => recordedRun(`after-practice-${cluster}`);

export async function recordedRun(start: string) {
  const sandbox = new LineSandbox(await startWorld(start, 1));
  const { runtime } = sandbox;
  const branch = new TimelineBranch();
  const wait = (seconds: number) => runtime.run(runtime.world.now + seconds * 1000);
  branch.follow(runtime);
  await wait(1);

  return {
    runtime,
    wait,
    accounts: () => accountsOf(runtime.world, branch.leadingTo(runtime.world)),
    view: () => sceneViewOf(runtime.world, [...branch.leadingTo(runtime.world)].reverse()),
    async cause(mishap: Mishap) {
      if ('kind' in mishap) runtime.transact((world) => injectFault(world, mishap));
      else await sandbox.step({ ...mishap, user: 'root' });
    },
  };
}
