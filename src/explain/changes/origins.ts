/** Finds the command behind each difference between the start and the end. */
import { weakMemoize } from '../../kernel/memoize';
import { effectsBetween } from '../../lab/effects';
import { topicOf } from '../../lab/effects/fact';
import { lastingChanges } from '../../lab/effects/lasting';
import { type Change, isStored, storedValues } from '../../lab/effects/lasting/change';
import { rawWrites } from '../../lab/effects/lasting/disks';
import { isRoutine } from '../../lab/effects/lasting/harmless';
import { isReloaded } from '../../lab/effects/wording/lifetime';
import type { World } from '../../world/world';
import { isClusterWide } from '../words/likeness';
import { isWait } from '../work/line';
import type { PlayedLine, Replay } from '../work/replay';

/** A command that takes longer may have waited for the cluster. */
const PROMPT_MS = 2_000;

export interface TracedChange {
  readonly change: Change;
  /** Absent if it happened between commands, or was not typed. */
  readonly played?: PlayedLine;
}

export const isActive = ({ line, hasEffect }: PlayedLine): boolean => hasEffect && !isWait(line);

function hasMovedServices({ line, started, after }: PlayedLine): boolean {
  if (!isClusterWide(line) && after.now - started.now < PROMPT_MS) return false;
  return after.history.some(
    ({ id, kind }) => id >= started.sequence && /^(resource\.|power\.|pacemaker\.tr)/.test(kind),
  );
}

const changesOf = weakMemoize((played: PlayedLine) => lastingChanges(played.started, played.after));

/** A disk that is blank here may not be on real machines, so a write counts even if it leaves no difference. */
export const writesOf = ({ line, started, after }: PlayedLine): Change[] =>
  rawWrites(started, after, line.machine).map((disk) => ({
    id: `write ${disk}`,
    part: 'disk',
    topics: [],
    subject: line.machine,
    key: `disk ${disk} content`,
    ...storedValues(false, true),
  }));

/** Of the last lines that set the running and the stored value, the first: the other only reloaded or saved it. */
function originIn(history: readonly TracedChange[], change: Change): PlayedLine | undefined {
  const running = change.now !== change.was.now && history.findLast(({ change: { now, was } }) => now !== was.now);
  const stored = isStored(change) && history.findLast((each) => isStored(each.change));
  return history.find((each) => each === running || each === stored)?.played;
}

/** A running and a stored value that were changed to different things are two changes, each with its own line. */
function byLifetime(change: Change): Change[] {
  const { key, now, boot, was } = change;
  const areApart = isReloaded(key) && now && boot && now !== boot && now !== was.now && isStored(change);
  if (!areApart) return [change];

  return [
    { ...change, boot: was.boot },
    { ...change, now: was.now },
  ];
}

/** Without what daemons did by themselves, and what a fact of the same command says better. */
export function tracedChanges(replay: Replay, start: World, end: World): TracedChange[] {
  const active = replay.played.filter(isActive);
  const steps = active.flatMap((played) => changesOf(played).map((change) => ({ change, played })));
  const histories = Map.groupBy(steps, ({ change }) => change.id);

  const traced = lastingChanges(start, end)
    .flatMap(byLifetime)
    .map((change) => ({
      change,
      played: originIn(histories.get(change.id) ?? [], change),
    }));

  const own = [...Map.groupBy(traced, ({ played }) => played)].flatMap(([played, changes]) => {
    const facts = effectsBetween(played?.started ?? start, played?.after ?? end);
    const topics = new Set(facts.map(({ key }) => topicOf(key)));
    const isDirect = played !== undefined && !hasMovedServices(played);

    return changes.filter(
      ({ change }) => !change.topics.some((topic) => topics.has(topic)) && (isDirect || !isRoutine(change)),
    );
  });

  return [...own, ...active.flatMap((played) => writesOf(played).map((change) => ({ change, played })))];
}
