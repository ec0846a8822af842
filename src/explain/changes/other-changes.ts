/** The lasting changes that neither a lab's text nor its solutions make. That doesn't show that they are needless. */
import { weakMemoize, weakMemoizeBy } from '../../kernel/memoize';
import type { Pause } from '../../kernel/runtime';
import { lastingChanges } from '../../lab/effects/lasting';
import { type Change, isStored } from '../../lab/effects/lasting/change';
import type { Lab, Script } from '../../lab/format/model';
import { aftermath } from '../../lab/prover/play';
import type { World } from '../../world/world';
import { isSamePlace, Likeness } from '../words/likeness';
import { guideSteps } from '../work/guide-steps';
import type { Line } from '../work/line';
import { type PlayedLine, Replay } from '../work/replay';
import { workOfScript } from '../work/script-work';
import { align } from './alignment';
import { isActive, type TracedChange, tracedChanges, writesOf } from './origins';

/** UUIDs, MAC addresses and keys differ between any two runs. */
const RANDOM = /\w{6,8}(-\w{4}){3,5}-\w{6,12}|(\w\w:){5}\w\w|[0-9a-f]{16,}|AAAA[\w+/=]{20,}/g;

/** By their command, in the order of the work. Those without one come last. */
type Comparison = ReadonlyMap<PlayedLine | undefined, readonly Change[]>;

const rested = weakMemoize(aftermath);

/** Not the replay's own end, before which an exam restarts every machine. */
export const restedEnd = (replay: Replay): Promise<World> => rested(replay.before(replay.played.length));

/** One of the lab's solutions, played with the names that the student has chosen. `start` is the lab's. */
export const inOwnNames = weakMemoizeBy(
  (work: Replay, { steps }: Script, start: World, pause?: Pause): Promise<Replay> =>
    Replay.of(work.lab, { start, lines: align(work.played, workOfScript(start, steps).lines).steps }, pause),
  (...[{ file }]) => file,
);

const masked = (value: unknown) => String(value).replace(RANDOM, '*');

function isAlike(own: Change, model: Change): boolean {
  // A line's text is in its id, and a password's hash has a random salt.
  if (/^(file .* content|user \S+ password)$/.test(own.key)) return !own.now === !model.now;

  // To start a resource, pcs removes the attribute and crm sets it.
  if (own.key === 'meta target-role' && [own, model].every(({ now }) => now === false || now === 'Started'))
    return true;

  const isNowAlike = own.now === own.was.now || [model.now, model.boot].map(masked).includes(masked(own.now));
  return isNowAlike && (!isStored(own) || masked(own.boot) === masked(model.boot));
}

/** Tells whether a line is one of the given ones. */
function among(lines: readonly Line[]): (line: Line) => boolean {
  const likeness = new Likeness(lines);
  return (line) => lines.some((each) => isSamePlace(line, each) && likeness.of(line, each) === 1);
}

async function notMadeBy(model: Replay, changes: readonly TracedChange[]): Promise<TracedChange[]> {
  const made = [
    ...lastingChanges(model.start, await restedEnd(model)),
    ...model.played.filter(isActive).flatMap(writesOf),
  ];
  const byId = Map.groupBy(made, ({ id }) => masked(id));
  const keys = new Set(made.map(({ key }) => masked(key)));
  const isInModel = among(model.lines);

  return changes.filter(({ change, played }) => {
    if (byId.get(masked(change.id))?.some((each) => isAlike(change, each))) return false;

    // The same command may write another key or date. What the solution takes back later is not excused.
    return !(played && keys.has(masked(change.key)) && isInModel(played.line));
  });
}

/** A text can't be played, so its commands are recognized. Those that a solution has too are judged by their effects. */
function notTaught(lab: Lab, start: World, solutions: readonly Line[], changes: readonly TracedChange[]) {
  const blocks = Object.values(lab.text).flatMap((text) => guideSteps(text, start).flatMap((step) => step.blocks));
  const isTaught = among(blocks.flatMap(({ lines }) => lines));
  const isPlayed = among(solutions);

  return [...Map.groupBy(changes, ({ played }) => played)].flatMap(([played, own]) =>
    played && isTaught(played.line) && !isPlayed(played.line) ? [] : own,
  );
}

/** `start` is the lab's, which the work may not reach back to. Throws MistakeError if a solution does too much work. */
export async function compareWithLab(work: Replay, start: World, end: World, pause?: Pause): Promise<Comparison> {
  const { lab } = work;
  const solutions = lab.solutions.flatMap(({ steps }) => workOfScript(start, steps).lines);

  let others = notTaught(lab, start, solutions, tracedChanges(work, start, end));
  for (const solution of lab.solutions) {
    if (others.length === 0) break;
    others = await notMadeBy(await inOwnNames(work, solution, start, pause), others);
  }

  const byLine = Map.groupBy(others, ({ played }) => played);
  const lines = [...work.played, undefined].filter((played) => byLine.has(played));
  return new Map(lines.map((played) => [played, byLine.get(played)?.map(({ change }) => change) ?? []]));
}
