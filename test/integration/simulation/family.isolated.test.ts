import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { type Family, families } from '../../../src/programs/families';
import { manifest } from '../../../src/programs/kit/example/manifest';
import { TerminalSession } from '../../../src/shell/terminal';
import { Simulation } from '../../../src/simulation/simulation';

// As if its folder stood among the others.
(families as Family[]).push({ ...manifest, name: 'example' });

test('a family is one folder: dnf finds it, its command works and completes, its service starts at boot', async () => {
  const simulation = new Simulation(await startWorld('bare', 1));
  const type = async (command: string) => {
    const { stdout, stderr } = await simulation.command('node1', command);
    return stdout + stderr;
  };
  expect(await type('greeting list')).toBe('bash: line 1: greeting: command not found\n');
  expect(await type('dnf install -y greeting')).toMatch(/Installed:\n {2}greeting-1\.0-1\.el9\.noarch/);
  expect(await type('rpm -ql greeting')).toBe(
    '/etc/greetings\n/usr/bin/greeting\n/usr/lib/systemd/system/greetingd.service\n/usr/sbin/greetingd\n',
  );
  expect(await type('greeting add --words="Good morning" Seoul && greeting list')).toBe(
    'NAME  WORDS\nworld Hello\nSeoul Good morning\n',
  );
  expect(await type('greeting lits')).toBe("greeting: no command 'lits'\n");

  await type('systemctl enable greetingd; systemctl reboot');
  await simulation.runtime.run(simulation.world.now + 120_000);
  expect(await type('systemctl is-active greetingd; journalctl -b -t greetingd -o cat')).toBe(
    'active\nHello, world!\nGood morning, Seoul!\n',
  );

  let screen = '';
  const terminal = new TerminalSession(simulation.processes, {
    machine: 'node1',
    columns: 80,
    rows: 24,
    output: (data) => {
      screen += data;
    },
  });
  for (const keys of ['', 'greeting li\t', 'Se\t']) {
    terminal.input(keys);
    await simulation.runtime.run(simulation.world.now + 500);
  }
  expect(screen).toMatch(/greeting list Seoul $/);
}, 60_000);
