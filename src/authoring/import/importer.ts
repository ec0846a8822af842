import { LabError, type Problem, problemIn } from '../../lab/format/problem';
import type { FindLab } from '../../lab/worlds/lab-world';
import { withToolSet } from '../../simulation/tool-set';
import type { ToolSetName } from '../../world/tool-set';
import type { World } from '../../world/world';
import { type BuiltLab, buildLab } from '../build/build-lab';
import { type Built, builtStart, setupFailuresOf } from '../build/built-start';
import { Player, type PlayOptions } from '../build/player';
import { reversalsIn } from '../build/reversals';
import type { StepResult } from '../build/run';
import { startFiles } from '../build/start';
import { frontMatterOf } from '../explicit/front-matter';
import type { Settings } from '../explicit/model';
import { readExplicit } from '../explicit/read';
import { rewritten } from '../explicit/rewrite';
import { wordsOf } from '../explicit/words';
import { continuedWorlds } from '../guess/course-worlds';
import { type Guessed, type GuessOptions, guessExercise } from '../guess/guess';
import { type Exercise, readDocument } from '../guess/reading';
import { prepare, settle } from '../guess/settle';
import { IMPORT, type ImportProgress } from '../messages';
import { stepText } from '../script-text';

export interface ImporterOptions extends GuessOptions {
  readonly id: string;
  readonly find: FindLab;
  /** What a guide's reader has chosen. */
  readonly tools?: ToolSetName;
}

interface Listeners extends Pick<PlayOptions, 'onStep' | 'signal'> {
  /** Receives the explicit Markdown before anything is built or played. */
  readonly onRead?: (markdown: string) => void;
  readonly onProgress?: (progress: ImportProgress) => void;
}

export interface PlayedExercise extends Pick<Guessed, 'markdown' | 'assumptions'> {
  readonly results: readonly StepResult[];
  readonly setupFailures: readonly Problem[];
}

export interface Imported extends BuiltLab, Pick<Guessed, 'assumptions'> {
  /** The named start world, unless the lab has machines of its own. */
  readonly world?: string;
}

interface Stage {
  readonly key: string;
  readonly start: Built;
  readonly player: Player;
}

/** Joins guessing and building. It keeps the machines and the forks, so that a corrected exercise is quick to play again. */
export class Importer {
  #stage?: Stage;
  #last?: { file: string; guessed: Guessed; played: PlayedExercise; stage: Stage };

  constructor(readonly options: ImporterOptions) {}

  /** Takes any text. Throws LabError, or the signal's reason. */
  async play(exercise: Exercise, listeners: Listeners = {}): Promise<PlayedExercise> {
    const { options } = this;
    const document = await readDocument(exercise);
    const { site, world, nodes } = document.matter.settings;
    const hasStart = options.isGuide || (options.world ?? options.topology ?? site ?? world) !== undefined;

    let continued: Guessed | undefined;
    for (const name of hasStart ? [] : continuedWorlds(document.source, options.nodes ?? nodes)) {
      const guessed = await guessExercise(document, { ...options, world: name });
      const { results } = await this.#play(exercise.file, guessed, {
        ...listeners,
        onRead: undefined,
        onStep: undefined,
      });
      if (results.some(({ state }) => state === 'failed')) continue;

      continued = guessed;
      break;
    }

    return this.#play(exercise.file, continued ?? (await guessExercise(document, options)), listeners);
  }

  /** With the number of steps, it is the world at the end. */
  worldBefore(index: number): World {
    if (!this.#stage) throw new Error('no exercise has been played');
    return this.#stage.player.worldBefore(index);
  }

  /** Builds the lab of the exercise that was played last. Its problems are at the lines of the explicit Markdown. */
  async build(onProgress?: (progress: ImportProgress) => void): Promise<Imported> {
    const { file, played, stage } = this.#played;
    const { markdown, assumptions } = played;
    const { settings, unused } = frontMatterOf(markdown);

    const built = await buildLab(markdown, { ...stage, id: this.options.id, file, onProgress });
    const leftOut = unused.length > 0 ? [problemIn(file, IMPORT.frontMatter(unused.join(', ')))] : [];
    return { ...built, notes: [...built.notes, ...leftOut], world: settings.world, assumptions };
  }

  /** Finds, for a line of a step in the explicit Markdown, the line of the text that was played last. */
  origins(): (line: number) => number {
    const { guessed, played } = this.#played;
    const before = readExplicit(guessed.markdown).steps;
    const after = readExplicit(played.markdown).steps;

    return (line) => {
      const step = after.findLast((each) => each.line <= line);
      return step ? guessed.originOf((before[step.index]?.line ?? 0) + line - step.line) : 1;
    };
  }

  get #played() {
    if (!this.#last) throw new Error('no exercise has been played');
    return this.#last;
  }

  async #stageFor(settings: Settings, { onProgress }: Listeners): Promise<Stage> {
    const files = startFiles(settings);
    const key = JSON.stringify([files, settings.password]);
    if (this.#stage?.key === key) return this.#stage;

    onProgress?.({ stage: 'machines', done: 0, of: 1 });
    const start = await builtStart(files, this.options.find);
    const world = await withToolSet(start.begun, this.options.tools);
    return { key, start, player: new Player(world, settings.password) };
  }

  async #play(file: string, guessed: Guessed, listeners: Listeners): Promise<PlayedExercise> {
    const { onRead, onStep, onProgress, signal } = listeners;
    const exercise = readExplicit(guessed.markdown, file);
    if (exercise.problems.length > 0)
      throw new LabError(exercise.problems.map((problem) => ({ ...problem, line: guessed.originOf(problem.line) })));

    onRead?.(guessed.markdown);
    const stage = await this.#stageFor(exercise.settings, listeners);
    signal?.throwIfAborted();
    this.#stage = stage;

    const steps = await stage.player.play(exercise, {
      prepare,
      settle,
      signal,
      onStep: (index, result) => {
        onStep?.(index, result);
        onProgress?.({ stage: 'commands', done: index, of: exercise.steps.length });
      },
    });
    signal?.throwIfAborted();

    const unconfirmed = exercise.settings.unconfirmed ? exercise.steps : [];
    const reversals = reversalsIn(unconfirmed, (index) => stage.player.worldBefore(index));

    const results = steps.map(
      ({ result, script }, index): StepResult => ({
        ...result,
        script: script.map(stepText),
        undoes: reversals.get(index),
      }),
    );
    const markdown = rewritten(guessed.markdown, (step) => {
      const { reading } = results[step.index] ?? step;
      return wordsOf('', reading) === wordsOf('', step.reading) ? undefined : [{ ...step, reading }];
    });

    const { unsupplied } = stage.start;
    const assumptions = guessed.assumptions.filter(({ ko, en }) => !unsupplied.has(ko) && !unsupplied.has(en));
    const played = { markdown, results, assumptions, setupFailures: setupFailuresOf(stage.start, file) };
    this.#last = { file, guessed, played, stage };
    return played;
  }
}
