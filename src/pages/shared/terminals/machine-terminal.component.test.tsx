import { expect, test, vi } from 'vitest';
import { PASTE_END, PASTE_START } from '../../../shell/readline/keys';
import { useSession } from '../state/session';
import { MachineTerminal } from './machine-terminal';

const sent = vi.hoisted(() => new Map<string, string>());

vi.mock('./shell-connection', () => ({
  ShellConnection: class {
    readonly isReady = true;
    readonly isRunning = true;
    readonly send: (data: string) => void;

    constructor(_id: number, { machine }: { machine: string }) {
      sent.set(machine, '');
      this.send = (data) => sent.set(machine, sent.get(machine) + data);
    }

    reopen() {}
  },
}));

async function terminalAt(machine: string, prompt: string): Promise<MachineTerminal> {
  useSession.setState({ entering: false });
  const terminal = new MachineTerminal(2, { machine, number: 1 });
  await new Promise<void>((resolve) => terminal.xterm.write(`\x1b[?2004h${prompt}`, resolve));
  return terminal;
}

test.each([
  ['[root@node2 ~]# ', '# node1# mkfs.xfs /dev/sdb\rreboot'],
  ['root@node2.example.com:~# ', '# node1# mkfs.xfs /dev/sdb\rreboot'],
  ['sh-5.1# ', '# node1# mkfs.xfs /dev/sdb\r# node2# reboot'],
])('after a login from node1 to the prompt %j, a pasted block has only that machine’s lines', async (prompt, lines) => {
  const terminal = await terminalAt('node1', prompt);

  terminal.paste('node1# mkfs.xfs /dev/sdb\nnode2# reboot');

  expect(sent.get('node1')).toBe(PASTE_START + lines + PASTE_END);
});

async function several(): Promise<MachineTerminal> {
  const first = await terminalAt('node1', '[root@node1 ~]# ');
  const second = await terminalAt('node2', '[root@node2 ~]# ');
  first.group = [first, second];
  second.group = first.group;
  return first;
}

test.each([
  ['node2# reboot', '# node2# reboot', 'reboot'],
  ['nodeX# reboot', 'reboot', 'reboot'],
  ['server# reboot', 'reboot', 'reboot'],
])('while typing on several, %j is pasted as %j on node1 and %j on node2', async (block, ...lines) => {
  (await several()).paste(block);

  expect([sent.get('node1'), sent.get('node2')]).toEqual(lines.map((line) => PASTE_START + line + PASTE_END));
});

test('while typing on several, a command for one machine leaves no half-typed line on the others', async () => {
  const first = await several();

  first.press('rm -rf /var');
  first.type('date');

  expect(sent.get('node2')).toBe('rm -rf /var\x05\x15');
});
