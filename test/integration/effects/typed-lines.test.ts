import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { realWallClock } from '../../../src/engine/clock/wall-clock';
import { Engine } from '../../../src/engine/engine';
import { commandsOf, publicViewOf } from '../../../src/engine/feeds/public-view';
import { labCatalogue } from '../../../src/engine/labs/catalogue';
import { memoryStore } from '../../../src/engine/persistence/stores';
import { simulations } from '../../../src/engine/simulations';
import type { CommandView } from '../../../src/views/command-view';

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

const notesOf = (command?: CommandView | null) => command?.effects.map(({ place, text }) => `${place.en}: ${text.en}`);
const local = (node: string, others: string) => `${node}: this change is local, and ${others} don't have it`;
const ONLY_NODE1 = local('node1', 'node2, node3');

async function open(terminal: number, machine: string): Promise<void> {
  await engine.openTerminal(terminal, machine, 200, 50);
  await until(() => engine.terminals.portOf(terminal)?.state === 'prompt');
}

/** Types keys that end a line, and returns that line's effects. */
async function finish(terminal: number, keys: string): Promise<string[] | undefined> {
  const known = lastCommand()?.id;
  press(terminal, `${keys}\r`);
  await until(() => lastCommand()?.id !== known);

  return notesOf(lastCommand());
}

test("an editor's line has its own save, and not what another terminal did meanwhile", async () => {
  await open(1, 'node1');
  await open(2, 'node2');
  press(1, 'vi /etc/hosts\r');
  await until(() => output.includes('127.0.0.1'));

  expect(await finish(2, 'useradd ann')).toEqual([local('node2', 'node1, node3')]);
  expect(await finish(1, ':1s/^/10.0.0.1 extra\\r/\r:wq')).toEqual([ONLY_NODE1]);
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
  expect(await finish(1, 'touch /srv/c; sleep 60')).toEqual([ONLY_NODE1]);
});

test('a start that fails after the prompt is back is told with its line, and with no later one', async () => {
  await open(1, 'node1');
  await finish(1, 'pcs resource create docs Filesystem device=/dev/none directory=/srv/docs fstype=xfs');

  expect(await finish(1, 'sleep 20')).toEqual([]);
  expect(notesOf(commandsOf(engine).at(-2))).toEqual([
    expect.stringMatching(/^node1, node2.*: the start of `docs` failed: `Couldn't find device/),
  ]);
});

test('the view names the versions of pcs that are installed', async () => {
  const update = 'dnf -y --enablerepo=highavailability install pcs-0.11.7';
  await open(1, 'node1');
  expect(publicViewOf(engine).pcs).toBe('pcs 0.11.5');

  await finish(1, update);
  expect(publicViewOf(engine).pcs).toBe('pcs 0.11.5, pcs 0.11.7');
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
