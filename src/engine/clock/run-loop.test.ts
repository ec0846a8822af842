import { expect, onTestFinished, test } from 'vitest';
import { Engine } from '../engine';
import { labCatalogue } from '../labs/catalogue';
import { memoryStore } from '../persistence/stores';
import { simulations } from '../simulations';
import { realWallClock } from './wall-clock';

async function started(world: string) {
  let screen = '';
  const engine = new Engine({
    factory: simulations,
    labs: labCatalogue([], async () => ({})),
    store: memoryStore(),
    world,
    wallClock: realWallClock(),
    seed: () => 1,
    emit(notice) {
      if (notice.kind === 'terminal.output') screen += notice.data;
    },
  });
  onTestFinished(() => engine.close());
  await engine.start(null, false);
  return { engine, screen: () => screen };
}

test('a terminal that opens during a pause shows its prompt, and the clock stays paused', async () => {
  const { engine, screen } = await started('bare');
  engine.setSpeed(0);
  await engine.reset();
  const { now } = engine.world;

  await engine.openTerminal(1, 'node1', 80, 24);
  await expect.poll(screen, { timeout: 60_000 }).toContain('~]# ');
  expect(engine.loop.speed).toBe(0);
  expect(engine.world.now - now).toBeLessThan(100);
});

test.each(['head -c 1 /dev/sdb', 'sshpass -p centos ssh -o StrictHostKeyChecking=no node2 head -c 1 /dev/sdb'])(
  'the clock stops hurrying for I/O that stays blocked, but not for a sleep beside it: %s',
  async (command) => {
    const { engine, screen } = await started('after-shared');
    const patience = { timeout: 120_000 };
    const type = (terminal: number, line: string) =>
      engine.notice({ kind: 'terminal.input', terminal, data: `${line}\r` });
    for (const terminal of [1, 2]) {
      await engine.openTerminal(terminal, `node${terminal}`, 200, 24);
      type(
        terminal,
        'iscsiadm -m node -u; iscsiadm -m node -o update -n node.session.timeo.replacement_timeout -v 86400; iscsiadm -m node -l; sleep 3; echo ready-$HOSTNAME',
      );
      await expect.poll(screen, patience).toContain(`ready-node${terminal}`);
    }
    await engine.fault({ kind: 'power', machine: 'node4', action: 'off' });
    const { now } = engine.world;

    type(1, command);
    await expect.poll(() => engine.world.now - now > 120_000 && !engine.loop.view.fastForwarding, patience).toBe(true);
    expect(engine.terminals.states).toEqual(['work', 'prompt']);
    expect(engine.world.now - now).toBeLessThan(300_000);

    type(2, 'sleep 300; echo slept-$?');
    await expect.poll(screen, patience).toContain('slept-0');
  },
);
