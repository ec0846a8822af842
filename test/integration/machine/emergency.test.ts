import { describe, expect, it } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { TerminalSession } from '../../../src/shell/terminal';
import { Simulation } from '../../../src/simulation/simulation';

/** node1's terminal after a boot with one more line in fstab. */
async function bootWith(line: string) {
  const simulation = new Simulation(await startWorld('bare', 1));
  const pass = (seconds: number) => simulation.runtime.run(simulation.world.now + seconds * 1000);
  await simulation.command('node1', `echo root:secret | chpasswd; echo '${line}' >> /etc/fstab; reboot`);
  await pass(20);
  let screen = '';
  const output = (text: string) => {
    screen += text;
  };
  const terminal = new TerminalSession(simulation.processes, { machine: 'node1', columns: 80, rows: 24, output });
  return async (keys: string, seconds = 5) => {
    screen = '';
    terminal.input(keys);
    await pass(seconds);
    return screen;
  };
}

describe('a bad line in fstab', () => {
  it('stops the boot in emergency mode, from where root repairs it', async () => {
    const type = await bootWith('/dev/sdz1 /data xfs defaults 0 0');
    expect(await type('')).toContain('A start job is running for /dev/sdz1');
    expect(await type('', 90)).toContain('Give root password for maintenance');
    expect(await type('wrong\r')).toContain('Login incorrect');
    await type('secret\r');
    expect(await type('systemctl is-active sshd; journalctl -b -p err\r')).toMatch(
      /inactive.*Timed out waiting for device/s,
    );
    await type("sed -i '$d' /etc/fstab; exit\r", 30);
    expect(await type('systemctl is-active sshd emergency\r')).toMatch(/\bactive\r\ninactive/);
  });

  it('stops it again while it stays', async () => {
    const type = await bootWith('/dev/sda1 /data xsf defaults 0 0');
    expect(await type('')).toContain('You are in emergency mode');
    expect(await type('\x04')).toMatch(/Starting default target.*You are in emergency mode/s);
  });

  it.each(['nofail', 'noauto', '_netdev'])('lets the machine come up with %s', async (option) => {
    const type = await bootWith(`/dev/sdz1 /data xfs ${option} 0 0`);
    await type('');
    expect(await type('systemctl is-active sshd\r')).toMatch(/\bactive\r/);
  });
});
