import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { realWallClock } from '../../../src/engine/clock/wall-clock';
import { Engine } from '../../../src/engine/engine';
import { commandsOf, publicViewOf } from '../../../src/engine/feeds/public-view';
import { labCatalogue } from '../../../src/engine/labs/catalogue';
import { memoryStore } from '../../../src/engine/persistence/stores';
import { simulations } from '../../../src/engine/simulations';

let output = '';

const engine = new Engine({
  factory: simulations,
  labs: labCatalogue([], async () => ({})),
  store: memoryStore(),
  world: 'after-practice-trio',
  wallClock: realWallClock(),
  seed: () => 1,
  emit: (notice) => {
    if (notice.kind !== 'terminal.output') return;

    output += notice.data;
    engine.notice({ kind: 'terminal.ack', terminal: notice.terminal, characters: notice.data.length });
  },
});
beforeAll(() => engine.start(null, false));
afterAll(() => engine.close());

const until = (holds: () => boolean) => vi.waitUntil(() => engine.act(holds), { timeout: 60_000, interval: 5 });
const lastCommand = () => publicViewOf(engine).lastCommand;
const press = (terminal: number, data: string) => engine.notice({ kind: 'terminal.input', terminal, data });

async function open(terminal: number, machine: string): Promise<void> {
  await engine.openTerminal(terminal, machine, 200, 50);
  await until(() => engine.terminals.portOf(terminal)?.state === 'prompt');
}

/** Types keys that end a line, and returns that line's effects. */
async function finish(terminal: number, keys: string): Promise<string[] | undefined> {
  const known = lastCommand()?.id;
  press(terminal, `${keys}\r`);
  await until(() => lastCommand()?.id !== known);

  return lastCommand()?.effects.map(({ place, text }) => `${place.en}: ${text.en}`);
}

test("an editor's line has its own save, and not what another terminal did meanwhile", async () => {
  await open(1, 'node1');
  await open(2, 'node2');
  press(1, 'vi /etc/hosts\r');
  await until(() => output.includes('127.0.0.1'));

  expect(await finish(2, 'useradd ann')).toEqual(['node2: the account ann exists']);
  expect(await finish(1, ':1s/^/10.0.0.1 extra\\r/\r:wq')).toEqual(['node1: /etc/hosts maps extra to 10.0.0.1']);
});

test('while a line runs, the effects on display are marked as those of an earlier one', async () => {
  await open(1, 'node1');
  await finish(1, 'useradd cy');
  expect(lastCommand()?.isEarlier).toBeUndefined();

  press(1, 'read name\r');
  await until(() => lastCommand()?.isEarlier === true);
  expect(lastCommand()?.line).toBe('useradd cy');

  await finish(1, 'cy');
  expect(lastCommand()?.isEarlier).toBeUndefined();
});

test('each line of targetcli has its effects, and so has the save at its exit', async () => {
  await open(1, 'node1');
  await finish(1, 'dnf -y install targetcli');

  expect(await finish(1, 'targetcli\r/iscsi create iqn.2024-01.com.example:a')).toEqual([
    'node1: the target iqn.2024-01.com.example:a exists until the next reboot',
  ]);

  await finish(1, 'exit');
  await until(() => engine.terminals.portOf(1)?.state === 'prompt');
  expect(lastCommand()?.effects[0]?.text.en).toContain('target.service is not enabled');
});

test('an undo forgets the undone line, and keeps the earlier ones', async () => {
  await open(1, 'node1');
  await finish(1, 'touch /srv/a');
  await finish(1, 'touch /srv/b');
  await engine.undo();

  expect(lastCommand()?.line).toBe('touch /srv/a');
});

test('a fencing is the effect of the line that asked for it, and the boot is not that of a later one', async () => {
  await open(1, 'node1');

  expect(await finish(1, 'pcs stonith fence node3')).toEqual(['node3: the machine has been restarted']);
  expect(await finish(1, 'touch /srv/c; sleep 60')).toEqual(['node1: /srv/c exists']);
});

test('a drill withholds the effects', async () => {
  await open(1, 'node1');
  await finish(1, 'touch /srv/d');
  await engine.act(() =>
    engine.simulation.runtime.transact((world) => {
      world.lab = { id: 'drill', reached: {}, locked: ['causes'] };
    }),
  );

  expect(lastCommand()).toBeNull();
  expect(commandsOf(engine)).toEqual([]);
});
