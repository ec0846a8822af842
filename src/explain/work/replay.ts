import { deepEqual } from 'fast-equals';
import { weakMemoizeBy } from '../../kernel/memoize';
import type { Pause } from '../../kernel/runtime';
import type { Lab } from '../../lab/format/model';
import { latchGoals, settle } from '../../lab/grading/settle';
import { Sandbox } from '../../simulation/scripts/sandbox';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { Line, Work } from './line';
import { type Job, type LineResult, LineSandbox } from './line-sandbox';

/** The cluster gets at least this long to act on the last line. */
const AFTERMATH_MS = 20_000;

export interface PlayedLine extends LineResult {
  readonly line: Line;
  /** It followed `&&` after a failure. */
  readonly isSkipped?: true;
  /** The world in which it was entered, after its pause. */
  readonly started: World;
  readonly after: World;
  /** The background jobs that still ran then. `after` lacks the rest of their work. */
  readonly jobs: readonly Job[];
}

/** Work that has been played, with the world after each line. */
export class Replay {
  private constructor(
    readonly lab: Lab,
    readonly start: World,
    readonly played: readonly PlayedLine[],
    private readonly pause: Millis,
    private readonly yields?: Pause,
  ) {}

  #end: Promise<World> | undefined;

  /** Throws MistakeError if the lines do too much work, or a fault is impossible. `yields` lets other work go first. */
  static async of(lab: Lab, { start, lines, pause = 0 }: Work, yields?: Pause): Promise<Replay> {
    return (await new Replay(lab, withoutTimeLimit(start), [], pause, yields).with(lines)) as Replay;
  }

  get lines(): Line[] {
    return this.played.map(({ line }) => line);
  }

  /** The world before a line. */
  before(at: number): World {
    return this.played[at - 1]?.after ?? this.start;
  }

  /** The world once the cluster has acted on the last line, and the goals have settled. */
  end(): Promise<World> {
    this.#end ??= cameToRest(this.lab, this.before(this.played.length), this.pause);
    return this.#end;
  }

  /**
   * Plays other lines, from the first one that isn't the same object as in this replay. Null as soon as `rejects` is true
   * of a line. Throws MistakeError.
   */
  async with(lines: readonly Line[], rejects?: (played: PlayedLine) => boolean): Promise<Replay | null> {
    const first = lines.findIndex((line, at) => line !== this.played[at]?.line);
    const played = this.played.slice(0, first < 0 ? lines.length : first);
    const sandbox = new LineSandbox(this.before(played.length));
    sandbox.runtime.pause = this.yields;
    for (const line of lines.slice(played.length)) {
      const next = await this.#play(sandbox, line, played.at(-1));
      if (rejects?.(next)) return null;
      played.push(next);
    }
    return new Replay(this.lab, this.start, played, this.pause, this.yields);
  }

  /** Plays a later state of the same work, without playing the lines again that it begins with. Throws MistakeError. */
  async continued({ lines, pause = 0 }: Omit<Work, 'start'>): Promise<Replay> {
    const known = this.lines;
    const same = lines.map((line, at) => (deepEqual(line, known[at]) ? (known[at] ?? line) : line));
    return (await new Replay(this.lab, this.start, this.played, pause, this.yields).with(same)) as Replay;
  }

  async #play(sandbox: LineSandbox, line: Line, previous?: PlayedLine): Promise<PlayedLine> {
    if (line.needsPrevious && previous && previous.status !== 0)
      return { ...previous, line, started: previous.after, stdout: '', stderr: '', hasEffect: false, isSkipped: true };
    if (line.pause) {
      await sandbox.wait(line.pause);
      await latchGoals(this.lab, sandbox);
    }
    const started = sandbox.world;
    const result = await sandbox.run(line);
    await latchGoals(this.lab, sandbox);
    return { ...result, line, started, after: sandbox.world, jobs: sandbox.jobs };
  }
}

/** Remembered, so that the checks of an experiment that is repeated find their results too. */
const rested = weakMemoizeBy(
  async (world: World, lab: Lab, pause: Millis) => {
    const sandbox = new Sandbox(world);
    await sandbox.wait(pause);
    return settle(lab, sandbox.world);
  },
  (lab, pause) => `${lab.id} ${pause}`,
);

/** Lets the cluster act on the last command, and the goals settle. */
export const cameToRest = (lab: Lab, world: World, pause: Millis = 0): Promise<World> =>
  rested(world, lab, Math.max(pause, AFTERMATH_MS));

/** A changed line may take longer, which must not use up the time. */
const withoutTimeLimit = (world: World): World =>
  world.lab?.deadline === undefined ? world : { ...world, lab: { ...world.lab, deadline: undefined } };
