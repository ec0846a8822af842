import type { TaskKey } from '../../drills/tasks/key';
import type { World } from '../../world/world';
import type { EngineContext } from '../context';
import type { WorldStore } from '../persistence/world-store';
import { isExamCopy } from '../policy/attempt-policy';
import type { TaskResult } from './task-result';

type GradedLab = NonNullable<EngineContext['labSession']['view']>;

/** Work that broke a guard shows no skill. */
function resultOf({ id: lab, goals, verdicts }: GradedLab, { tasks, fault }: TaskKey): TaskResult {
  const isMet = (id: string) => verdicts.some(({ goal, verdict }) => goal === id && verdict === 'met');
  const isSolved = (goal: string) => isMet(goal) && goals.every(({ id, guard }) => !guard || isMet(id));

  return {
    lab,
    tasks: tasks.map(({ goal, kind, skill, isOwnKind }) => ({ kind, skill, isOwnKind, isSolved: isSolved(goal) })),
    fault: fault && { cause: fault.cause, topic: fault.topic, isSolved: isSolved(fault.goal) },
  };
}

/** Records the result of each graded task or exam, and keeps it stored until the page has added it to the learner's skills. */
export class TaskRecorder {
  readonly #engine: EngineContext;
  readonly #store: WorldStore;
  #pending: readonly TaskResult[] = [];
  #recordedWork: World | undefined;

  constructor(engine: EngineContext, store: WorldStore) {
    this.#engine = engine;
    this.#store = store;
  }

  /** Sends the results that the previous visit's page had no time for. */
  async resume(): Promise<void> {
    this.#pending = (await this.#store.read('taskResults').catch(() => null)) ?? [];
    for (const result of this.#pending) this.#engine.options.emit({ kind: 'task.result', result });
  }

  watch(): void {
    const { world, labSession } = this.#engine;
    const work = world.lab?.handedIn;
    if (!work || work === this.#recordedWork || work !== labSession.graded?.world.lab?.handedIn) return;

    const { policy } = this.#engine;
    if (policy.isSealed || isExamCopy(policy)) return;

    const lab = labSession.view;
    if (!lab?.hasTasks || lab.verdicts.length === 0 || lab.verdicts.some(({ verdict }) => verdict === 'unsettled'))
      return;

    this.#recordedWork = work;
    this.#record(lab).catch((error: unknown) => this.#engine.reportFailure(error));
  }

  /** The page has taken the oldest result. */
  acknowledge(): void {
    this.#keep(this.#pending.slice(1));
  }

  async #record(lab: GradedLab): Promise<void> {
    const { readTaskKey } = await import('../../drills/tasks/key');
    const key = readTaskKey((await this.#engine.labSession.catalogue.files?.(lab.id)) ?? {});
    if (!key) return;

    const result = resultOf(lab, key);
    this.#keep([...this.#pending, result]);
    this.#engine.options.emit({ kind: 'task.result', result });
  }

  #keep(taskResults: readonly TaskResult[]): void {
    this.#pending = taskResults;
    // Autosave reports storage errors.
    if (this.#engine.persistence.autosave.mayWrite) this.#store.write({ taskResults }).catch(() => {});
  }
}
