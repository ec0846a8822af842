import { expect, onTestFinished, test, vi } from 'vitest';
import { risksOf } from '../../drills/risks';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { labCatalogue } from '../labs/catalogue';
import { memoryStore } from '../persistence/stores';
import { simulations } from '../simulations';
import { crmDialogues } from './crm-dialogues';

test("a restart at crm's prompt is a risk", { timeout: 300_000 }, async () => {
  let screen = '';
  const engine = new Engine({
    factory: simulations,
    labs: labCatalogue([], async () => ({})),
    store: memoryStore(),
    world: 'debian',
    wallClock: realWallClock(),
    seed: () => 1,
    emit(message) {
      if (message.kind === 'terminal.output') screen += message.data;
    },
  });
  onTestFinished(() => engine.close());
  await engine.start(null, false);
  await engine.openTerminal(1, 'node1', 80, 24);

  const type = async (line: string, answer: RegExp) => {
    screen = '';
    engine.notice({ kind: 'terminal.input', terminal: 1, data: `${line}\r` });
    await vi.waitUntil(() => answer.test(screen), 120_000);
  };
  await vi.waitUntil(() => engine.terminals.states[0] === 'prompt', 60_000);
  await type('apt-get install -y crmsh pacemaker > /dev/null; echo status $?', /status 0.*# /s);
  await type('crm resource', /resource# /);
  await type('restart missing', /resource# /);
  await type('quit', /root@/);

  const typed = [...(await crmDialogues(engine)).values()].map((command) => ({ machine: 'node1', command }));
  expect(risksOf(typed, []).map(({ why }) => why.en)).toEqual([expect.stringContaining('interrupts the service')]);
});
