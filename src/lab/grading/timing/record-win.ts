import { entryOf } from '../../../kernel/records';
import { harmText } from '../../../search/messages';
import { Run } from '../../../search/run';
import { inBoth, type Translated } from '../../../text/translated';
import type { World } from '../../../world/world';
import type { Goal } from '../../format/model';
import { keepMoment } from '../moments';
import { stepsText, type Win, winIn } from './broken-by';

interface RecordedWin {
  readonly title: Translated;
  readonly moments: readonly [World, ...World[]];
}

/** The run that met a `brokenBy` goal, from the intact cluster to the harm. Null if the student's faults haven't met it. */
export async function recordWin({ id, checks }: Goal, world: World): Promise<RecordedWin | null> {
  const [challenge] = checks.flatMap(({ behaviour }) => behaviour?.brokenBy ?? []);
  if (!challenge) return null;

  const reachedAt = entryOf(world.lab?.reached, id) ?? world.now;
  const injected = world.lab?.injected?.filter(({ at }) => at <= reachedAt) ?? [];
  // On a paused clock, the repairs that followed the win have the same time as the win.
  for (let count = injected.length; count > 0; count--) {
    const found = await winIn(challenge, world, count);
    if ('harm' in found) return record(found);
  }
  return null;
}

async function record({ baseline, steps, harm }: Win): Promise<RecordedWin> {
  const moments: [World, ...World[]] = [baseline.world];
  const run = new Run(baseline, { instant: ({ world }) => keepMoment(moments, world) });
  await run.play({ steps });
  return {
    title: inBoth((language) => `${stepsText(steps)[language]} → ${harmText(harm)[language]}`),
    moments: [...moments, run.world],
  };
}
