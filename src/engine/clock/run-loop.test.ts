import { expect, onTestFinished, test } from 'vitest';
import { Engine } from '../engine';
import { labCatalogue } from '../labs/catalogue';
import { memoryStore } from '../persistence/stores';
import { simulations } from '../simulations';
import { realWallClock } from './wall-clock';

test('a terminal that opens during a pause shows its prompt, and the clock stays paused', async () => {
  let screen = '';
  const engine = new Engine({
    factory: simulations,
    labs: labCatalogue([], async () => ({})),
    store: memoryStore(),
    world: 'bare',
    wallClock: realWallClock(),
    seed: () => 1,
    emit(notice) {
      if (notice.kind === 'terminal.output') screen += notice.data;
    },
  });
  onTestFinished(() => engine.close());
  await engine.start(null, false);
  engine.setSpeed(0);
  await engine.reset();
  const { now } = engine.world;

  await engine.openTerminal(1, 'node1', 80, 24);
  await expect.poll(() => screen, { timeout: 60_000 }).toContain('~]# ');
  expect(engine.loop.speed).toBe(0);
  expect(engine.world.now - now).toBeLessThan(100);
});
