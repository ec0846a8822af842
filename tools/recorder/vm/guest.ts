import { spawn } from 'node:child_process';
import { readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { type CommandResult, ENVIRONMENT } from '../cluster/command';
import type { Workspace } from '../workspace';

interface GuestOptions {
  readonly stdin?: string;
  /** Agents log in another format when their input is a terminal, as it is for a student. */
  readonly isTerminal?: boolean;
  readonly limit?: number;
}

export type RunInGuest = (command: string, options?: GuestOptions) => Promise<CommandResult>;

const BOOT_LIMIT_SECONDS = 900;
const ANSWER_MARGIN_SECONDS = 60;
// With random addresses, the emulator would translate a program again each time it runs.
const KERNEL_OPTIONS = 'root=/dev/vda rw console=ttyS0 net.ifnames=0 mitigations=off norandmaps quiet nowatchdog';

/** Creates an empty disk, and returns the value of QEMU's option -drive for it. */
export function emptyDrive(scratch: string, id: string, bytes: number): string {
  const file = join(scratch, `${id}.img`);
  writeFileSync(file, '');
  truncateSync(file, bytes);
  return `file=${file},id=${id},format=raw,discard=unmap`;
}

/** Boots an emulated machine, for tools that need a kernel of their own. It runs until the sandbox ends. */
export async function bootGuest(
  { root, scratch }: Workspace,
  hostname: string,
  devices: readonly string[] = [],
): Promise<RunInGuest> {
  const consoleLog = join(scratch, 'console.log');
  writeFileSync(consoleLog, '');
  const options = [
    ['-nodefaults', '-no-reboot', '-display', 'none', '-m', '2048'],
    ['-kernel', `${root}/root/vmlinuz`, '-initrd', `${root}/root/initrd.img`],
    ['-append', `${KERNEL_OPTIONS} systemd.hostname=${hostname}`],
    ['-drive', `file=${root}/disk.img,format=raw,if=virtio,snapshot=on`],
    ['-serial', `file:${consoleLog}`, '-device', 'virtio-rng-pci'],
    ['-chardev', 'stdio,id=recorder', '-device', 'virtio-serial-pci'],
    ['-device', 'virtserialport,chardev=recorder,name=recorder'],
    devices,
  ];
  const qemu = spawn('qemu-system-x86_64', options.flat(), { stdio: ['pipe', 'pipe', 'inherit'] });
  const lines = createInterface(qemu.stdout)[Symbol.asyncIterator]();

  async function nextLine(seconds: number): Promise<string> {
    const timer = setTimeout(() => qemu.kill(), seconds * 1000);
    const { value, done } = await lines.next();
    clearTimeout(timer);
    if (!done) return value;
    throw new Error(
      `The guest does not answer. Its console ends with:\n${readFileSync(consoleLog, 'utf8').slice(-2000)}`,
    );
  }

  await nextLine(BOOT_LIMIT_SECONDS);
  const environment = { ...ENVIRONMENT, HOME: '/root', USER: 'root', LOGNAME: 'root' };
  return async (command, { stdin = '', isTerminal = false, limit = 120 } = {}) => {
    qemu.stdin.write(`${JSON.stringify({ command, stdin, isTerminal, limit, environment })}\n`);
    return JSON.parse(await nextLine(limit + ANSWER_MARGIN_SECONDS));
  };
}
