import type { Row, Scenario, Side } from '../../authoring/scenario/model';
import { Run } from '../../authoring/scenario/run';
import { worldOf } from '../../authoring/scenario/worlds';
import { framesOf } from '../../engine/figures/frames';
import { recordingOf } from '../../engine/figures/record';
import type { Recording } from '../../engine/figures/recording';

/** Plays a row's fault again, for the author to watch. If it can't be played, the cluster is shown as it stands. */
export async function replayOf(scenario: Scenario, { actions = [], demands }: Row, side: Side): Promise<Recording> {
  const world = await worldOf(scenario, side);
  const deadlines = demands.flatMap(({ test }) =>
    test.kind === 'trial' ? test.expect.map(({ within }) => within) : [],
  );
  const run = await Run.of(world, actions, deadlines.length > 0 ? Math.max(...deadlines) : undefined);

  const [first, ...later] = run?.moments ?? [world];
  return recordingOf(framesOf([{ world: first }, ...later.map((each) => ({ world: each }))]));
}
