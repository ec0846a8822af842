/** Plays a schedule from the very start and to its end, without any shortcut, and takes it down. */
import { forRehearsal } from '../analysis/diagnosis/cause';
import type { Baseline } from '../analysis/stress/baseline';
import { Fork, type MomentListener } from '../analysis/stress/fork';
import { entryOf } from '../kernel/records';
import { nativeCommand } from '../machine/packages/native-command';
import type { Millis } from '../world/time';
import { actionTitle } from './messages';
import { Run } from './run';
import type { Schedule } from './schedule';

/** `since` is the time of the world that the transcript is for, which had yet to settle. */
export async function replay(baseline: Baseline, schedule: Schedule, since: Millis, onMoment?: MomentListener) {
  const witness = new Fork(baseline, onMoment);
  const lines: object[] = [];
  let written = since;
  const waitFor = (time: Millis) => time > written && lines.push({ wait: (time - written) / 1000 });
  const run = new Run(baseline, {
    instant: ({ world }) => witness.look(world),
    action: (action, now) => witness.story.tell('test', now, actionTitle(action)),
    input(input, from, to) {
      waitFor(from);
      lines.push(input);
      written = to;
    },
  });
  const outcome = await run.play(schedule, true);
  waitFor(run.world.now);
  const node = outcome?.quorate[0];
  if (node)
    lines.push({ node, cmd: nativeCommand(entryOf(run.world.machines, node), forRehearsal(run.world, 'pcs status')) });
  return {
    outcome,
    world: run.world,
    observer: witness.observer,
    story: witness.story.lines.map((line) => ({ ...line, ms: line.ms - (schedule.chance?.leadMs ?? 0) })),
    transcript: lines.map((line) => `${JSON.stringify(line)}\n`).join(''),
  };
}
