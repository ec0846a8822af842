import { expect } from 'vitest';
import { courseStage } from '../../../src/cli/grade/course-stage';
import { realWallClock } from '../../../src/engine/clock/wall-clock';
import { Engine } from '../../../src/engine/engine';
import { memoryStore } from '../../../src/engine/persistence/stores';
import type { WorldStore } from '../../../src/engine/persistence/world-store';
import { retryFault } from '../../../src/engine/retry/retry';

/** A learner in a practice cluster, on a paused clock that only commands advance. */
export async function practise(cluster: string, work: (learner: Awaited<ReturnType<typeof open>>) => Promise<void>) {
  const learner = await open(cluster);
  try {
    await work(learner);
  } finally {
    await learner.engine.close();
  }
}

export async function open(
  cluster: string,
  {
    store = memoryStore(),
    lab = null,
    world = `after-practice-${cluster}`,
  }: { store?: WorldStore; lab?: string | null; world?: string } = {},
) {
  const { factory, labs } = courseStage();
  const engine = new Engine({
    factory,
    labs,
    world,
    store,
    wallClock: realWallClock(),
    seed: () => 1,
    emit() {},
  });
  await engine.start(lab, false, { world });
  const isWaiting = () => engine.simulation.runtime.tasks.idle && engine.terminals.portOf(1)?.state === 'prompt';
  const waiting = () => expect.poll(() => engine.act(isWaiting), { timeout: 120_000, interval: 5 }).toBe(true);
  return {
    engine,
    async type(machine: string, line: string) {
      await engine.openTerminal(1, machine, 200, 50);
      await waiting();
      engine.notice({ kind: 'terminal.input', terminal: 1, data: `${line}\r` });
      await waiting();
    },
    retry: () => retryFault(engine),
  };
}
