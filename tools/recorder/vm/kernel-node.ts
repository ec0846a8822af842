import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync, symlinkSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import type { CommandOptions, CommandResult } from '../cluster/command';
import { createTaps, tapsOf } from '../cluster/network';
import { ClusterNode, POWERED_OFF, REBOOT_SECONDS } from '../cluster/node';
import { kill, SYSTEM_PATH, system, waitUntil } from '../processes';
import type { Workspace } from '../workspace';
import { AgentConnection } from './agent-connection';

const BOOT_LIMIT_SECONDS = 600;
const DATA_DISKS = ['ubdb', 'ubdc'];

/** The kernel's process ends at a reset too, so only its last words tell that it should stay down. */
const HAS_STOPPED = /reboot: (Power down|System halted)|Kernel panic/;

const KERNEL_OPTIONS = [
  ...[
    'mem=1024M',
    'root=/dev/ubda',
    'rw',
    'noreboot',
    'net.ifnames=0',
    'selinux=0',
    'audit=0',
    'systemd.show_status=error',
  ],
  ...['con=null', 'con0=null,fd:1', 'ssl=null', 'ssl0=fd:3'],
  // From Linux 6.16, this is much faster than ptrace. Earlier kernels ignore it.
  'seccomp=auto',
  // udev would otherwise spend much of each boot on 512 terminals.
  'pty.legacy_count=0',
  // With this controller, Corosync and sbd would be refused their real-time priority.
  'cgroup_disable=cpu',
  // The built-in watchdog has a fixed timeout, and would take /dev/watchdog from softdog.
  'initcall_blacklist=harddog_miscdev_init',
  // This kernel's default keeps the watchdog running once sbd has stopped, which resets the node.
  'softdog.nowayout=0',
];

/** Each system call switches between two processes, which costs far less on one processor. */
const processorOf = (node: string) => String(Number(node.at(-1)) % availableParallelism());

/** A node with a kernel of its own: user-mode Linux, on a copy-on-write view of the shared disk image. */
export class KernelNode extends ClusterNode {
  #boot: { readonly kernel: ChildProcess; readonly agent: AgentConnection } | undefined;
  #isFrozen = false;

  constructor(name: string, workspace: Workspace) {
    super(name, workspace);
    createTaps(name);
    symlinkSync(join(workspace.root, 'libraries'), join(this.folder, 'libraries'));
    system('truncate', ['--size=1G', this.#sharedDisk, ...DATA_DISKS.map((disk) => join(this.folder, disk))]);
  }

  get #sharedDisk(): string {
    return join(this.workspace.scratch, 'shared.img');
  }

  get pid(): number | undefined {
    return this.#boot?.kernel.pid;
  }

  override get isFrozen(): boolean {
    return this.#isFrozen;
  }

  /** The node's processes run only when its kernel lets them. */
  override setFrozen(isFrozen: boolean): void {
    this.#isFrozen = this.#boot?.kernel.kill(isFrozen ? 'SIGSTOP' : 'SIGCONT') === true && isFrozen;
  }

  async waitForBoot(): Promise<void> {
    const hasEnded = await waitUntil(() => !this.#boot || this.#boot.agent.isReady, BOOT_LIMIT_SECONDS);
    if (!hasEnded) throw this.bootFailure();
  }

  async run(command: string, options: CommandOptions = {}): Promise<CommandResult> {
    return this.#boot?.agent.run(command, options) ?? POWERED_OFF;
  }

  protected start(): void {
    if (this.#boot) return;

    const kernel = this.#startKernel();
    const agent = new AgentConnection(kernel.stdio[3] as Duplex);
    this.#boot = { kernel, agent };

    kernel.on('exit', (_, signal) => {
      // Its helpers would keep the disks and the interfaces open.
      if (kernel.pid) kill(-kernel.pid);
      agent.close();
      this.#boot = undefined;
      this.#isFrozen = false;

      const isReset = signal !== 'SIGKILL' && !HAS_STOPPED.test(readFileSync(this.consoleLog, 'utf8'));
      if (isReset) this.powerOnAfter(REBOOT_SECONDS);
    });
  }

  /** The page cache dies with the kernel. What it has sent to a disk stays. */
  protected async kill(): Promise<void> {
    const kernel = this.#boot?.kernel;
    if (!kernel?.pid) return;

    kill(-kernel.pid);
    await once(kernel, 'close');
  }

  #startKernel(): ChildProcess {
    const { root } = this.workspace;
    const options = [
      ...KERNEL_OPTIONS,
      `ubda=ubda,${root}/disk.img`,
      ...DATA_DISKS.map((disk) => `${disk}=${disk}`),
      // With `c`, the kernel doesn't lock the file.
      `ubddc=${this.#sharedDisk}`,
      ...tapsOf(this.name).flatMap(({ nic, tap, mac, address }) => [
        // Without `gro`, TCP carries 1 MB/s instead of 70.
        `vec${nic}:transport=tap,ifname=${tap},mac=${mac},gro=1`,
        `ADDRESS${nic}=${address}`,
      ]),
      `systemd.hostname=${this.name}.example.com`,
      `uml_dir=${this.folder}`,
      `hostfs=${this.folder}`,
    ];

    const log = openSync(this.consoleLog, 'w');
    const kernel = spawn('taskset', ['--cpu-list', processorOf(this.name), join(root, 'linux'), ...options], {
      cwd: this.folder,
      detached: true,
      stdio: ['ignore', log, log, 'pipe'],
      // The node's memory is a file there, and the sandbox's /run is a tmpfs.
      env: { PATH: SYSTEM_PATH, TMPDIR: '/run' },
    });
    closeSync(log);
    return kernel;
  }
}
