import { createStore } from 'zustand';
import type { BuiltLab } from '../../../authoring/build/build-lab';
import type { StepResult } from '../../../authoring/build/run';
import { isGuessed } from '../../../authoring/explicit/checksum';
import { corrected } from '../../../authoring/explicit/correct';
import type { Correction, ExerciseStep, ExplicitExercise } from '../../../authoring/explicit/model';
import { readExplicit } from '../../../authoring/explicit/read';
import type { NotebookService, PlayNews, Subject } from '../../../engine/notebook/service';
import type { Connection } from '../../../engine/rpc';
import type { Problem } from '../../../lab/format/problem';
import type { Translated } from '../../../text/translated';

/** Goals take far longer than steps, so they wait to see whether another correction follows. */
const BUILD_DELAY_MS = 500;
const UNDO_MAX = 100;

export interface NotebookState {
  readonly text: string;
  /** Null until the text has been read. */
  readonly exercise: ExplicitExercise | null;
  readonly stage: 'playing' | 'building' | 'done' | 'stopped';
  readonly progress: Translated | null;
  /** By step. */
  readonly results: readonly (StepResult | undefined)[];
  /** The number of steps whose results belong to the present text. The others stay in view until they are replaced. */
  readonly played: number;
  readonly machines: readonly string[];
  readonly assumptions: readonly Translated[];
  readonly setupFailures: readonly Problem[];
  /** Why the text can't be played or built. */
  readonly problems: readonly Problem[];
  /** It is that of an earlier text, unless the stage is `done`. */
  readonly lab: BuiltLab | null;
  readonly earlierTexts: readonly string[];
}

interface Options extends Subject {
  readonly connect: () => Connection<NotebookService>;
  readonly onError: (error: unknown) => void;
  readonly onBuilt?: (lab: BuiltLab) => void;
}

export const failedSteps = ({ exercise, results, played }: NotebookState): ExerciseStep[] =>
  exercise?.steps.filter(({ index }) => index < played && results[index]?.state === 'failed') ?? [];

/** The lab may do without a line that was only guessed, but not without one of the author's. */
export const hasFailedSetup = ({ exercise, setupFailures, stage }: NotebookState): boolean =>
  stage !== 'playing' && setupFailures.length > 0 && !isGuessed(exercise?.settings ?? {}, 'before');

/**
 * An exercise that is being corrected. Its Markdown is the only input. One worker plays it and keeps the forks. Another
 * proposes the goals, and is ended by a correction, so that a step's output never waits for them.
 */
export class NotebookSession {
  readonly store = createStore<NotebookState>()(() => ({
    text: '',
    exercise: null,
    stage: 'stopped',
    progress: null,
    results: [],
    played: 0,
    machines: [],
    assumptions: [],
    setupFailures: [],
    problems: [],
    lab: null,
    earlierTexts: [],
  }));

  readonly #options: Options;
  #player?: Connection<NotebookService>;
  #builder?: Connection<NotebookService>;
  #run = new AbortController();

  constructor(options: Options) {
    this.#options = options;
  }

  get state(): NotebookState {
    return this.store.getState();
  }

  get subject(): Subject {
    const { id, isGuide, formerName, tools } = this.#options;
    return { id, isGuide, formerName, tools };
  }

  get #playerCalls() {
    this.#player ??= this.#options.connect();
    return this.#player.calls;
  }

  worldBefore(step: number) {
    return this.#playerCalls.worldBefore(this.subject, this.state.text, step);
  }

  /** Undefined if there is no such file. */
  async fileBefore(step: number, machine: string, path: string): Promise<string | undefined> {
    const answer = await this.#playerCalls.fileBefore(this.subject, step, machine, path).catch(this.#options.onError);
    return answer && 'value' in answer ? answer.value : undefined;
  }

  /** Takes any text. What it doesn't state is guessed. */
  open(text: string): void {
    this.#remember();
    this.#start(text, null);
  }

  /** False if the corrected text can't be read. */
  correct(...corrections: readonly Correction[]): boolean {
    try {
      const text = corrections.reduce((markdown, correction) => corrected(markdown, correction), this.state.text);
      const exercise = readExplicit(text);
      this.#remember();

      // Confirming the plan changes no step, so the goals that are under way still apply.
      const isPlayed = ['building', 'done'].includes(this.state.stage);
      if (isPlayed && corrections.every(({ kind }) => kind === 'confirmPlan')) this.store.setState({ text, exercise });
      else this.#start(text, exercise);
      return true;
    } catch (error) {
      this.#options.onError(error);
      return false;
    }
  }

  undo(): void {
    const { earlierTexts } = this.state;
    const text = earlierTexts.at(-1);
    if (text === undefined) return;

    const exercise = readExplicit(text);
    this.store.setState({ earlierTexts: earlierTexts.slice(0, -1) });
    this.#start(text, exercise.settings.version ? exercise : null);
  }

  resume(): void {
    this.#start(this.state.text, this.state.exercise);
  }

  stop(): void {
    this.#run.abort();
    this.#player?.end();
    this.#player = undefined;
    this.#endBuilder();
    this.store.setState({ stage: 'stopped', progress: null });
  }

  #endBuilder(): void {
    this.#builder?.end();
    this.#builder = undefined;
  }

  #remember(): void {
    const { text, earlierTexts } = this.state;
    if (text !== '') this.store.setState({ earlierTexts: [...earlierTexts, text].slice(-UNDO_MAX) });
  }

  #start(text: string, exercise: ExplicitExercise | null): void {
    if (this.state.stage === 'building') this.#endBuilder();
    this.#run.abort();
    this.#run = new AbortController();

    const { exercise: before, results } = this.state;
    const kept = results.map((result, at) =>
      before?.steps[at]?.text === exercise?.steps[at]?.text ? result : undefined,
    );
    this.store.setState({ text, exercise, results: kept, played: 0, stage: 'playing', progress: null, problems: [] });

    const { signal } = this.#run;
    this.#play(text, signal).catch((error) => {
      if (signal.aborted) return;
      this.stop();
      this.#options.onError(error);
    });
  }

  async #play(text: string, signal: AbortSignal): Promise<void> {
    const answer = await this.#playerCalls.play(this.subject, text, (news) => signal.aborted || this.#show(news));
    if (signal.aborted) return;
    if ('problems' in answer) return this.store.setState({ stage: 'stopped', problems: answer.problems });

    const { markdown, ...outcome } = answer.value;
    const { isGuide } = this.#options;
    this.#show({ markdown });
    this.store.setState({
      ...outcome,
      played: outcome.results.length,
      progress: null,
      stage: isGuide ? 'done' : 'building',
    });
    if (!isGuide) await this.#build(markdown, signal);
  }

  async #build(text: string, signal: AbortSignal): Promise<void> {
    await new Promise((resolve) => setTimeout(resolve, BUILD_DELAY_MS));
    if (signal.aborted) return;

    this.#builder ??= this.#options.connect();
    const { calls } = this.#builder;
    const answer = await calls.build(this.subject, text, (progress) => this.#show({ progress }));
    if (signal.aborted) return;
    if ('problems' in answer) return this.store.setState({ stage: 'stopped', problems: answer.problems });

    this.#options.onBuilt?.(answer.value);
    this.store.setState({ stage: 'done', progress: null, lab: answer.value });
  }

  #show(news: PlayNews): void {
    if ('progress' in news) {
      this.store.setState(news);
    } else if ('markdown' in news) {
      this.store.setState({ text: news.markdown, exercise: readExplicit(news.markdown) });
    } else {
      const results = [...this.state.results];
      results[news.index] = news.result;
      this.store.setState({ results, played: news.index + 1 });
    }
  }
}
