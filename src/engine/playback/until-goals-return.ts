import type { LabPromise } from '../../lab/format/model';
import { keepMoment } from '../../lab/grading/moments';
import { unmetGoal } from '../../lab/grading/promises/claims';
import { Sandbox } from '../../simulation/scripts/sandbox';
import type { World } from '../../world/world';
import type { Moments } from './playback';

const POLL_MS = 5_000;

/** A promise gives a session or a clock time to return after the cluster has. The test doesn't record that wait, so it is played here. */
export async function untilGoalsReturn(promise: LabPromise, recorded: Moments): Promise<Moments> {
  const end = recorded.at(-1) as World;
  const moments: [World, ...World[]] = [...recorded];
  const sandbox = new Sandbox(end);
  sandbox.runtime.onLeave = (moment) => keepMoment(moments, moment);

  const deadline = end.now + promise.within * 1000;
  while (sandbox.world.now < deadline && (await unmetGoal(promise, sandbox.world))) await sandbox.wait(POLL_MS);

  return sandbox.world.now === end.now ? recorded : [...moments, sandbox.world];
}
