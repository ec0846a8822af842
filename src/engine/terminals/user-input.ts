/** What the user does at the page's terminals. Call these between two turns. */

import { isTerminalLocked, LockedError } from '../../kernel/locks';
import { entryOf } from '../../kernel/records';
import type { EngineContext } from '../context';
import { keepReplayCurrent } from '../explain/keep-up';
import { checkpointOnChange } from '../timeline/command-steps';

/** Returns whether the terminal goes on with a watcher. */
export function logIn(
  { world, terminals, timeline, loop }: EngineContext,
  terminal: number,
  machine: string,
  columns: number,
  rows: number,
): boolean {
  if (entryOf(world.machines, machine)?.power !== 'running') throw new Error(`${machine} is not running`);
  if (isTerminalLocked(world, machine)) throw new LockedError('host');

  const isWatching = terminals.open(timeline.log, terminal, machine, columns, rows);
  loop.allowLogin();
  return isWatching;
}

/** `stroke` is the same for all terminals that get these keys at once. */
export function typeKeys(engine: EngineContext, terminal: number, data: string, stroke?: number): void {
  const { terminals, timeline, labSession } = engine;
  // Terminals belong to the present, so typing returns to it.
  if (timeline.shown || labSession.playback) engine.show(null);
  // These keys may arrive before the clock is next watched.
  engine.examClock.logWithheld();
  if (terminals.beginsStep(terminal, data, stroke)) beginStep(engine);

  engine.loop.resetFastForward();
  labSession.postponeGrading();
  terminals.input(terminal, data);
}

function beginStep(engine: EngineContext): void {
  const { simulation, persistence, timeline, labSession, typedLines } = engine;
  checkpointOnChange(simulation.runtime, persistence.checkpoints, timeline.log.moment, (change) => {
    labSession.noteChange(change);
    typedLines.noteChange(change);
  });
  engine.loop.noteCommandStart();
  keepReplayCurrent(engine).catch((error) => engine.reportFailure(error));
}
