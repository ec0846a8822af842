import { expect, it } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { TerminalSession } from '../../../src/shell/terminal';
import { Simulation } from '../../../src/simulation/simulation';

/** Types at a terminal of a machine with an empty disk vdc. Gives what was shown, and the partitions that the kernel has then. */
async function typing(...inputs: string[]) {
  const simulation = Simulation.ofFork(await startWorld('hosts', 1));
  const { runtime, processes } = simulation;
  let shown = '';
  const output = (text: string) => {
    shown += text;
  };
  const terminal = new TerminalSession(processes, { machine: 'node1', columns: 80, rows: 24, output });
  for (const keys of ['', ...inputs, 'echo back at the shell $((6 * 7))\r']) {
    terminal.input(keys);
    await runtime.run(runtime.world.now + 500);
  }
  expect(shown).toContain('back at the shell 42');
  return {
    shown,
    partitions: (await simulation.command('node1', 'lsblk -nro NAME,SIZE /dev/vdc | tail -n +2')).stdout,
  };
}

it.each([
  [
    'parted asks for what is missing',
    [
      'parted /dev/vdc\r',
      'mkl\t\r',
      'gpt\r',
      'mkpart\r',
      'a\r',
      '\r',
      '0%\r',
      '101MiB\r',
      'mklabel gpt\r',
      'no\r',
      'q\r',
    ],
    'You may need to update /etc/fstab',
    'vdc1 100M\n',
  ],
  ['fdisk takes pasted answers', ['fdisk /dev/vdc\r', 'n\rp\r\r\r+200M\rw\r'], 'Syncing disks.', 'vdc1 200M\n'],
  [
    'fdisk writes nothing at Ctrl-C',
    ['fdisk /dev/vdc\r', 'n\rp\r\r\r\r', '\x03', 'y\r'],
    'Do you really want to quit?',
    '',
  ],
  [
    'cfdisk adds two partitions',
    ['cfdisk /dev/vdc\r', '\r', '\r', '300M\r', '\x1b[B', 'n', '\r', 'W', 'yes\r', 'q'],
    'has been altered',
    'vdc1 300M\nvdc2 1.7G\n',
  ],
  [
    'cfdisk writes only for a whole yes',
    ['cfdisk /dev/vdc\r', '\r', 'n', '\r', 'W', 'y\r', '\x03'],
    'Did not write',
    '',
  ],
])('%s', { timeout: 60_000 }, async (_, inputs, message, partitions) => {
  expect(await typing(...inputs)).toEqual({ shown: expect.stringContaining(message), partitions });
});
