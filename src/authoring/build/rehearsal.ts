/** Collects what playing an exercise has shown. */
import { effectsBetween } from '../../lab/effects';
import type { World } from '../../world/world';
import type { ExerciseStep } from '../explicit/model';
import { atRest } from '../run-step';
import type { Command } from './command';
import type { Commands } from './passages';
import { afterNoticing, type PlayedStep, type ScriptLine, waitBetween } from './play-step';
import { SETS_UP_SHELL } from './script-form';

/** A step of the solution, with the line and the index of the exercise's step that it comes from. */
export interface Played extends ScriptLine {
  readonly line: number;
  readonly index: number;
}

export interface Rehearsal {
  readonly steps: readonly Played[];
  /** The commands that change nothing, and so have no step. */
  readonly idle: readonly Command[];
  /** The node that was chosen, where it isn't the first. */
  readonly moved: ReadonlyMap<Command, string>;
  /** What a reader types in place of the commands of accounts other than root. */
  readonly ofUsers: ReadonlyMap<Command, string>;
  /** The lines of an edit that no step writes. */
  readonly unwritten: ReadonlyMap<Command, readonly string[]>;
  /** What Quorate left out of a command that succeeded all the same. */
  readonly unsimulated: ReadonlyMap<Command, string>;
  readonly end: World;
}

export async function rehearsalOf(
  start: World,
  exerciseSteps: readonly ExerciseStep[],
  commands: Commands,
  played: readonly PlayedStep[],
): Promise<Rehearsal> {
  const steps: Played[] = exerciseSteps.flatMap(({ index, line, inputLine = line + 1 }) =>
    (played[index]?.script ?? []).map((step) => ({
      ...step,
      index,
      line: step.inputAt === undefined ? line : inputLine + step.inputAt,
    })),
  );

  // Grading waits for a cluster to come to rest, but not for a mirror, keepalived's election or a dampened attribute.
  const world = played.at(-1)?.after.world ?? start;
  const end = await afterNoticing(world);
  const last = steps.at(-1);
  if (last && effectsBetween(await atRest(world), end).length > 0)
    steps.push(...waitBetween(world, end).map((wait) => ({ ...wait, line: last.line, index: last.index })));

  const byCommand = <Value>(read: (step: PlayedStep) => Value | undefined) =>
    new Map(
      [...commands].flatMap(([index, command]) => {
        const value = read(played[index] as PlayedStep);
        return value ? [[command, value] as const] : [];
      }),
    );
  const unscripted = byCommand(({ script }) => script.every(({ machine }) => machine === 'wait'));

  return {
    steps,
    idle: [...unscripted.keys()].filter(({ command, opensEditor }) => !opensEditor && !SETS_UP_SHELL.test(command)),
    moved: byCommand(({ moved }) => moved),
    ofUsers: byCommand(({ ofUser }) => ofUser),
    unwritten: byCommand(({ result }) => result.unwritten),
    unsimulated: byCommand(({ unsimulated }) => unsimulated),
    end,
  };
}
