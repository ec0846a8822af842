import type { Pause } from '../../kernel/runtime';
import type { Lab } from '../../lab/format/model';
import { grade } from '../../lab/grading/goals';
import { runTrial } from '../../lab/grading/trial';
import { MistakeError } from '../../text/mistake';
import { isWait, type Line, type Work } from '../work/line';
import { Replay } from '../work/replay';
import { type DeadEnd, deadEndsOf } from './dead-ends';

/** How many shorter versions may be played. The detours that are not tried stay in the runbook. */
const REPLAYS_MAX = 30;
const WAIT_MAX_S = 180;

export interface Runbook {
  readonly lines: readonly Line[];
  /** The required goals that the lines don't meet, because the work for them was not typed, such as a form in the browser. */
  readonly unmetGoals: readonly string[];
  /** Played on the lab's start, the lines meet every required goal and pass the trials that count. */
  readonly passes: boolean;
}

/** The lines that changed something, with the time that passed between them as waits. */
function effectiveLines(replay: Replay): Line[] {
  const lines: Line[] = [];
  let idleMs = 0;
  for (const [at, { line, hasEffect, after }] of replay.played.entries()) {
    if (!hasEffect || isWait(line)) {
      idleMs += after.now - replay.before(at).now;
      continue;
    }
    const { pause = 0, needsPrevious: _needsPrevious, ...own } = line;
    const seconds = Math.min(Math.ceil((idleMs + pause) / 1000), WAIT_MAX_S);
    if (seconds > 0) lines.push({ machine: 'wait', user: 'root', command: String(seconds), source: line.source });
    lines.push(own);
    idleMs = 0;
  }
  return lines;
}

async function metGoals(replay: Replay, pause?: Pause): Promise<string[]> {
  const verdicts = await grade(replay.lab, await replay.end(), pause);
  return verdicts.flatMap(({ goal, verdict }) => (verdict === 'met' ? goal : []));
}

async function passesTrials(replay: Replay, pause?: Pause): Promise<boolean> {
  for (const trial of replay.lab.exam.filter(({ weight }) => weight !== null)) {
    await pause?.();
    if ((await runTrial(trial, await replay.end())).verdict !== 'passed') return false;
  }
  return true;
}

const failuresOf = ({ played }: Replay) => played.flatMap(({ line, status }) => (status === 0 ? [] : line));

/** Leaves lines out for as long as the rest runs without a new error and meets the same goals. */
class Shortener {
  /** Each is shorter than the one before. */
  readonly versions: Replay[];
  #replays = 0;

  constructor(
    first: Replay,
    private readonly goals: readonly string[],
    private readonly pause?: Pause,
  ) {
    this.versions = [first];
  }

  get best(): Replay {
    return this.versions.at(-1) as Replay;
  }

  /** Returns whether the lines are gone. */
  async drop(lines: DeadEnd): Promise<boolean> {
    const { best } = this;
    const rest = best.lines.filter((line) => !lines.includes(line));
    if (rest.length === best.lines.length) return true;
    if (this.#replays++ >= REPLAYS_MAX) return false;
    try {
      const known = failuresOf(best);
      const shorter = await best.with(rest, ({ line, status }) => status !== 0 && !known.includes(line));
      const met = shorter ? await metGoals(shorter, this.pause) : [];
      if (!shorter || !this.goals.every((goal) => met.includes(goal))) return false;
      this.versions.push(shorter);
      return true;
    } catch (error) {
      if (!(error instanceof MistakeError)) throw error;
      return false;
    }
  }

  /** Most waits are the student's thinking. Halving finds the few that the cluster needs. */
  async dropWaits(waits = this.best.lines.filter(isWait)): Promise<void> {
    if ((await this.drop(waits)) || waits.length === 1) return;
    const half = Math.ceil(waits.length / 2);
    await this.dropWaits(waits.slice(0, half));
    await this.dropWaits(waits.slice(half));
  }
}

/**
 * A student's working commands, without looks, errors and detours. Work that the lab doesn't ask for stays, since real
 * machines may need it. Throws MistakeError if the lines do too much work.
 */
export async function runbookOf(lab: Lab, work: Work, pause?: Pause): Promise<Runbook> {
  const whole = await Replay.of(lab, work, pause);
  const first = await Replay.of(lab, { start: work.start, lines: effectiveLines(whole) }, pause);
  const goals = await metGoals(first, pause);

  const shortener = new Shortener(first, goals, pause);
  for (const deadEnd of deadEndsOf(first.lines, failuresOf(first))) await shortener.drop(deadEnd);
  const withWaits = shortener.best;
  await shortener.dropWaits();

  const unmetGoals = lab.goals.flatMap(({ id, level }) => (level === 'required' && !goals.includes(id) ? id : []));
  // The trials are slow, so they are run only on the result, and on longer versions if that fails them.
  for (const replay of unmetGoals.length > 0 ? [] : new Set([shortener.best, withWaits, first]))
    if (await passesTrials(replay, pause)) return { lines: replay.lines, unmetGoals, passes: true };
  return { lines: shortener.best.lines, unmetGoals, passes: false };
}
