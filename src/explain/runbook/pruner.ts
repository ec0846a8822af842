import { gradeQuickly } from '../../lab/grading/goals';
import { experiment } from '../work/experiment';
import type { GuideStep } from '../work/guide-steps';
import type { Line } from '../work/line';
import type { PlayedLine, Replay } from '../work/replay';
import { isAbout, withCorrections } from './corrections';
import { changesOf, configuredBetween, fruitlessLines, idOf, undoneWith } from './dead-ends';
import { idlePauses } from './pauses';
import { placesOf } from './placement';

/** The budget, in lines played. Past it, the remaining lines stay. */
const PLAYED_MAX = 2_000;

async function goalsOf(replay: Replay): Promise<string[]> {
  const verdicts = await gradeQuickly(replay.lab, await replay.end());
  return verdicts.flatMap(({ goal, verdict, isChecking }) => (verdict === 'met' || isChecking ? goal : []));
}

/** Removes dead ends, each only if a replay without it ends the same way. */
export class Pruner {
  #played = 0;

  constructor(
    private best: Replay,
    private readonly steps: readonly GuideStep[],
  ) {}

  async run(): Promise<Replay> {
    await this.#dropInHalves(fruitlessLines(this.best, placesOf(this.best.lines, this.steps)));

    const places = placesOf(this.best.lines, this.steps);
    const taught = new Set(this.best.lines.filter((_, at) => places[at]?.isTaught));
    for (const line of this.best.lines) {
      const undone = undoneWith(line, changesOf(this.best));
      // What the text both does and undoes is meant: a mount to look at a disk, or a standby to move a service.
      if (undone.some((each) => !taught.has(each))) await this.#drop(undone);
    }

    for (const line of this.best.lines) if (!taught.has(line)) await this.#mergeCorrections(line);

    await this.#dropInHalves(idlePauses(this.best));
    return this.best;
  }

  async #mergeCorrections(line: Line): Promise<void> {
    const { lines } = this.best;
    const at = lines.indexOf(line);
    const corrections = at < 0 ? [] : lines.slice(at + 1).filter((later) => isAbout(later, line));

    const corrected = withCorrections(line, corrections);
    if (corrected !== line) await this.#adopt(lines.with(at, corrected).filter((each) => !corrections.includes(each)));
  }

  async #dropInHalves(lines: readonly Line[]): Promise<void> {
    if (lines.length === 0 || (await this.#drop(lines)) || lines.length === 1) return;

    const half = Math.ceil(lines.length / 2);
    await this.#dropInHalves(lines.slice(0, half));
    await this.#dropInHalves(lines.slice(half));
  }

  #drop(lines: readonly Line[]): Promise<boolean> {
    return this.#adopt(this.best.lines.filter((line) => !lines.includes(line)));
  }

  async #adopt(lines: readonly Line[]): Promise<boolean> {
    const failedBefore = new Set(this.best.played.flatMap(({ line, status }) => (status === 0 ? [] : line)));
    const rejects = ({ line, status }: PlayedLine) =>
      ++this.#played > PLAYED_MAX || (status !== 0 && !failedBefore.has(line));

    return experiment(false, async () => {
      const replay = await this.best.with(lines, rejects);
      if (!replay || !(await this.#endsAlike(replay))) return false;

      this.best = replay;
      return true;
    });
  }

  /** Keys and UUIDs differ between any two replays, so only the facts that the removed lines touched are compared. */
  async #endsAlike(replay: Replay): Promise<boolean> {
    const kept = new Set(replay.lines);
    const removed = changesOf(this.best).filter(({ line }) => !kept.has(line));
    const touched = new Set(removed.flatMap(({ effects }) => effects.map(idOf)));

    const differences = configuredBetween(await this.best.end(), await replay.end());
    if (differences.some((effect) => touched.has(idOf(effect)))) return false;

    const met = await goalsOf(replay);
    return (await goalsOf(this.best)).every((goal) => met.includes(goal));
  }
}
