import { expect, test, vi } from 'vitest';
import { randomInteger } from '../../../src/kernel/random';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { readFile } from '../../../src/machine/files';
import { TerminalSession } from '../../../src/shell/terminal';
import { Simulation } from '../../../src/simulation/simulation';
import type { Machine } from '../../../src/world/machine';

vi.setConfig({ testTimeout: 60_000 });

const GROUP = 'iscsi/iqn.2023-02.com.example:blocks/tpg1';
const SAVED = '/etc/target/saveconfig.json';

async function san() {
  const simulation = Simulation.ofFork(await startWorld('san', 1));
  const pick = <T>(items: readonly T[]) =>
    items[simulation.runtime.transact((world) => randomInteger(world, 0, items.length - 1))] as T;
  return { simulation, pick, saved: () => readFile(simulation.world.machines.node4 as Machine, SAVED) };
}

test('the shell completes, survives ^C, takes a paste, and saves when it is left', async () => {
  const {
    simulation: { processes, runtime },
    saved,
  } = await san();
  const shown: string[] = [];
  const terminal = new TerminalSession(processes, {
    machine: 'node4',
    columns: 100,
    rows: 24,
    output: (text) => shown.push(text),
  });
  const type = async (keys: string) => {
    terminal.input(keys);
    await runtime.run(runtime.world.now + 1000);
    return shown
      .splice(0)
      .join('')
      .replace(/\x1b\[[?\d]*[a-zA-Z]|\r/g, '');
  };
  await type('');
  expect(await type('targetcli\r')).toMatch(/\/> $/);
  expect(await type('cd is\t\t\t\r')).toMatch(/\/iscsi\/iqn\.20\.\.\.e:blocks\/tpg1> $/);
  expect(await type('set att\tauth\t1\r')).toContain("Parameter authentication is now '1'.");
  expect(await type('disable\x03')).not.toContain('TPGT');
  expect((await type('ls portals\r')).split('\n')[1]).toHaveLength(100);
  await type('cd\r');
  expect(await type('\x1b[B\r')).toMatch(/tpg1\/acls> $/);
  expect(await type('\x1b[200~cd /backstores/ramdisk\ncreate pasted 1M\x1b[201~\r')).toContain(
    'Created ramdisk pasted',
  );
  expect(saved()).not.toContain('pasted');
  expect(await type('\x04')).toContain('Configuration saved');
  expect(saved()).toContain('pasted');
  expect(await type('targetcli\r')).toMatch(/\/backstores\/ramdisk> $/);
});

test('whatever is typed, what is saved is restored as it was', async () => {
  const { simulation, pick, saved } = await san();
  const paths = [
    'backstores/fileio',
    'backstores/ramdisk',
    'backstores/block',
    'iscsi/',
    `${GROUP}/..`,
    GROUP,
    `${GROUP}/luns`,
    `${GROUP}/acls`,
    `${GROUP}/acls/*`,
    `${GROUP}/portals`,
  ];
  const verbs = ['create', 'create', 'create', 'delete', 'info', 'set auth', 'set attribute', 'get', 'bookmarks add'];
  const words = [
    '',
    '',
    '',
    '',
    '2',
    '7',
    '-1',
    '1M',
    'sdb',
    '/srv/a',
    '/dev/sdc',
    '/backstores/fileio/sdb',
    '10.0.0.1',
    '::0',
    'iqn.2024-01.a.b',
    'userid=한',
    'authentication=1',
    '__proto__',
  ];
  const lines = Array.from({ length: 1500 }, () => [paths, verbs, words, words, words.slice(0, 8)].map(pick).join(' '));
  expect((await simulation.command('node4', 'targetcli', { stdin: lines.join('\n') })).status).toBe(0);
  const before = saved();
  // Each restoration turns the order round.
  const again = await simulation.command('node4', 'for i in 1 2; do targetctl restore; targetctl save; done');
  expect([again.stderr, saved()]).toEqual(['', before]);
});

test('a saveconfig.json with any value in any place is restored as far as it goes', async () => {
  const { simulation, pick, saved } = await san();
  const text = saved();
  const keys = [...new Set(text.match(/(?<=")[a-z_]+(?=":)/g))].filter((key) => !/^(alua|emulate)_/.test(key));
  for (const key of keys) {
    const odd = pick([null, -1, 1e99, '', '/', [], [null], {}, true]);
    const stdin = JSON.stringify(JSON.parse(text), (name, value) => (name === key ? odd : value));
    const result = await simulation.command('node4', 'cat > odd; targetctl restore odd && targetcli ls / 1', { stdin });
    expect(result.status, `${key}: ${result.stderr}`).toBe(0);
  }
  const { lio } = simulation.world.machines.node4 as Machine;
  expect(JSON.parse(JSON.stringify(lio))).toEqual(lio);
});
