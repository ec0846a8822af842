import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { TerminalSession } from '../../../src/shell/terminal';
import { Simulation } from '../../../src/simulation/simulation';

/** A terminal on the host. `type` gives what is shown in the seconds after the keys. */
async function sitDown() {
  const simulation = Simulation.ofFork(await startWorld('bare', 1));
  let shown = '';
  const output = (text: string) => {
    shown += text;
  };
  const terminal = new TerminalSession(simulation.processes, { machine: 'host', columns: 200, rows: 24, output });
  const type = async (keys: string, seconds = 4) => {
    shown = '';
    terminal.input(keys);
    await simulation.runtime.run(simulation.world.now + seconds * 1000);
    return shown;
  };
  await type('');
  return { simulation, type };
}

const ESCAPE = '\x1d';

test('a console is left by ^] at any moment, stays logged in, and outlasts a reboot', { timeout: 60_000 }, async () => {
  const { simulation, type } = await sitDown();
  expect(await type('virsh console node1\r')).toContain('Escape character is ^] (Ctrl + ])');
  expect(await type('\r')).toContain('localhost login: ');
  await type('\x03root\r');
  expect(await type('wrong\r')).toMatch(/^\s*Login incorrect/);
  await type('root\r');
  expect(await type('centos\r')).toContain('root@localhost');
  expect(await type('tty; sleep 1000\r')).toContain('/dev/ttyS0');
  expect(await type('\x03')).toContain('root@localhost');
  await type('sleep 1000\r');
  expect(await type(ESCAPE)).toContain('root@host');
  expect(await type('echo status $?; virsh console node1\r')).toContain('status 0');
  expect(await type('\r')).toContain('root@localhost');
  expect(await type('reboot\r', 30)).toMatch(/SeaBIOS.*login: $/s);
  await type('root\r');
  expect(await type(ESCAPE)).toContain('root@host');
  await type('cat\r');
  expect(await type('echoed\r\x04')).toContain('echoed\r\nechoed');
  await type('virsh console node1\r');
  await simulation.command('host', 'virsh destroy node1');
  expect(await type('hostname\r')).toContain('host.example.com');
});

test('an empty disk boots nothing', { timeout: 60_000 }, async () => {
  const { type } = await sitDown();
  expect(await type('virt-install --import --osinfo centos-stream9 --graphics none\r', 20)).toContain(
    'No bootable device.',
  );
  await type('\x03lost\r');
  expect(await type(ESCAPE)).toMatch(/^\s*Domain creation completed.*root@host/s);
});

test("virsh's own shell completes, remembers, and asks again after a wrong edit", { timeout: 60_000 }, async () => {
  const { type } = await sitDown();
  expect(await type("EDITOR='sed -i s/sda/foo/' virsh\r")).toContain('virsh # ');
  expect(await type('net-inf\tin\t\r')).toContain('virbr1');
  expect(await type('\x1b[A\r')).toContain('virbr1');
  await type('snapshot-create-as node2 clean "a; b"\r');
  expect(await type('snapshot-du\t--dom\tnode2 c\t\r')).toContain('<description>a; b<');
  expect(await type('edit node1\r')).toMatch(/Unknown disk name.*Try again/s);
  expect(await type('n')).toContain('virsh # ');
  expect(await type('\x04')).toContain('root@host');
});

test('PowerShell asks before it restores', { timeout: 60_000 }, async () => {
  const { simulation, type } = await sitDown();
  await type('powershell\r');
  await type('Check\tnode1 one; Stop-VM node1 -Turn\t\r');
  for (const [answer, power] of Object.entries({ n: 'off', y: 'running' })) {
    expect(await type('Restore-VMSnapshot node1 one\r')).toContain('[Y] Yes');
    await type(`${answer}\r`, 15);
    expect(simulation.world.machines.node1?.power).toBe(power);
  }
  expect(await type('exit\r')).toContain('root@host');
});
