import { expect } from 'vitest';
import { courseStage } from '../../../src/cli/grade/course-stage';
import { realWallClock } from '../../../src/engine/clock/wall-clock';
import { Engine } from '../../../src/engine/engine';
import type { ExplainOrder } from '../../../src/engine/explain/order';
import { labCatalogue } from '../../../src/engine/labs/catalogue';
import { ImportedLabs } from '../../../src/engine/persistence/imported-labs';
import { memoryStore } from '../../../src/engine/persistence/stores';
import { simulations } from '../../../src/engine/simulations';
import { unusedSeed } from '../../../src/engine/worlds/unused-seed';
import type { LabFiles } from '../../../src/lab/format/files';

/** A student in a lab of the course or an imported one, with one terminal. Close its engine afterwards. `onOrder` stands for the page's worker. */
export async function openSession(
  lab: string | LabFiles,
  onOrder?: (order: ExplainOrder) => void,
  store = memoryStore(),
) {
  const stage = courseStage();
  let screen = '';
  const engine: Engine = new Engine({
    factory: typeof lab === 'string' ? stage.factory : simulations,
    labs: typeof lab === 'string' ? stage.labs : labCatalogue([], async () => ({})),
    store,
    world: 'bare',
    wallClock: realWallClock(),
    seed: () => unusedSeed(1),
    searchesInPage: onOrder !== undefined,
    emit: (notice) => {
      if (notice.kind === 'explain.order' && notice.order) onOrder?.(structuredClone(notice.order) as ExplainOrder);
      if (notice.kind !== 'terminal.output') return;
      screen += notice.data;
      engine.notice({ kind: 'terminal.ack', terminal: 1, characters: notice.data.length });
    },
  });
  if (typeof lab === 'string') await engine.start(lab, (await store.read('current')) === null);
  else {
    await engine.start(null, false);
    expect((await new ImportedLabs(engine, store).add({ files: lab })).problems).toEqual([]);
  }
  await engine.labLoaded();

  const isWaiting = () => engine.simulation.runtime.tasks.idle && engine.terminals.portOf(1)?.state === 'prompt';
  const waiting = () => expect.poll(() => engine.act(isWaiting), { timeout: 120_000, interval: 5 }).toBe(true);
  /** Opens a terminal, and types each text once a program waits for it. Returns what was printed. */
  const type = async (machine: string, ...texts: string[]) => {
    await engine.openTerminal(1, machine, 200, 50);
    await waiting();
    screen = '';
    for (const data of texts) {
      engine.notice({ kind: 'terminal.input', terminal: 1, data });
      await waiting();
    }
    engine.terminals.flush(engine.world);
    await expect.poll(() => engine.outputGate.isHolding, { timeout: 120_000, interval: 5 }).toBe(false);
    return screen;
  };
  return { engine, stage, type };
}
