/** Plays a model's steps no further than a question needs, and remembers them for the next one. */
import { weakMemoize } from '../../kernel/memoize';
import type { Goal } from '../../lab/format/model';
import type { World } from '../../world/world';
import { isCostly, meets } from '../subject';
import { experiment } from '../work/experiment';
import { isWait } from '../work/line';
import { Replay } from '../work/replay';
import type { Alignment } from './alignment';

const longest = weakMemoize((_start: World) => new Map<string, Replay>());

/** The numbers of steps after which the model may stop: between two prompts, and not behind the student. */
function stopsOf({ steps, matches }: Alignment): number[] {
  const reached = steps.findLastIndex((step) => !isWait(step) && matches.some((match) => match.step === step));
  return steps.flatMap((step, at) =>
    at >= reached && step.source.number !== steps[at + 1]?.source.number ? at + 1 : [],
  );
}

/** Whether the first `count` steps leave a cluster stopped that a later step starts again. */
function isMidRestart({ steps }: Alignment, count: number): boolean {
  const switches = (lines: typeof steps) =>
    lines.flatMap(({ command }) => /^pcs cluster (start|stop)\b/.exec(command)?.[1] ?? []);

  return switches(steps.slice(0, count)).at(-1) === 'stop' && switches(steps.slice(count)).includes('start');
}

/** Up to where `goal` is met. `similar` may begin with the same steps. Null if there are none, or they can't be played. */
export async function playedSteps(
  { lab, start }: Replay,
  alignment: Alignment,
  goal?: Goal,
  similar?: Replay | null,
): Promise<Replay | null> {
  const { steps } = alignment;
  if (steps.length === 0) return null;

  const key = steps.map(({ machine, command }) => `${machine}# ${command}`).join('\n');
  const upTo = async (count: number) => {
    const known = longest(start).get(key);
    const lines = steps.slice(0, count);
    const replay = await ((known ?? similar)?.continued({ lines }) ?? Replay.of(lab, { start, lines }));
    if (count > (known?.played.length ?? 0)) longest(start).set(key, replay);
    return replay;
  };

  return experiment(null, async () => {
    const mayStop = goal && !goal.guard && !lab.gradeAfterRestart && !goal.checks.some(isCostly);
    for (const count of mayStop ? stopsOf(alignment).slice(0, -1) : []) {
      // A cure would imitate the stopped cluster. Only a latched goal can ask for that.
      if (!goal?.latched && isMidRestart(alignment, count)) continue;

      const replay = await upTo(count);
      if (goal && (await meets(goal, replay.before(count), false))) return replay;
    }

    const replay = await upTo(steps.length);
    await replay.end();
    return replay;
  });
}
