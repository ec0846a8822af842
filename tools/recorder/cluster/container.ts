import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { mountOverlay } from '../overlay';
import { initBelow, isAlive, kill, SYSTEM_PATH, waitUntil } from '../processes';
import type { Workspace } from '../workspace';
import { type CommandOptions, type CommandResult, runInContainer } from './command';
import { attach, detach, namespacePath } from './network';
import { sharedStorageOptions } from './shared-storage';

/** The exit status of systemd-nspawn when its container asks for a reboot. */
const REBOOT_STATUS = 133;
const REBOOT_SECONDS = 2;
const BOOT_LIMIT_SECONDS = 180;

/** A node: systemd in a container, on an overlay of the shared root file system. */
export class Container {
  #nspawn: ChildProcess | undefined;
  #pendingBoot: NodeJS.Timeout | undefined;
  readonly #folder: string;
  readonly #cgroup: string;
  readonly #root: string;

  constructor(
    readonly name: string,
    private readonly workspace: Workspace,
  ) {
    this.#cgroup = join('/sys/fs/cgroup', workspace.cgroup);
    this.#folder = mkdtempSync(join(workspace.scratch, `${name}-`));
    this.#root = mountOverlay(name, workspace.root, this.#folder);
    writeFileSync(join(this.#root, 'etc/hostname'), `${name}.example.com\n`);
  }

  /** The process id of its init, which changes at each boot. Undefined while it is off. */
  get init(): number | undefined {
    return initBelow(this.#nspawn?.pid);
  }

  powerOn(): void {
    clearTimeout(this.#pendingBoot);
    if (this.#nspawn) return;
    attach(this.name);

    const nspawn = this.#startNspawn();
    this.#nspawn = nspawn;
    nspawn.on('exit', (status) => {
      if (this.#nspawn !== nspawn) return;
      this.#nspawn = undefined;
      detach(this.name);
      if (status === REBOOT_STATUS) this.powerOnAfter(REBOOT_SECONDS);
    });
  }

  powerOnAfter(seconds: number): void {
    clearTimeout(this.#pendingBoot);
    this.#pendingBoot = setTimeout(() => this.powerOn(), seconds * 1000);
  }

  /** An abrupt loss of power: every process of the node dies with its init. */
  async powerOff(): Promise<void> {
    clearTimeout(this.#pendingBoot);
    const { init } = this;
    this.#nspawn?.kill('SIGKILL');
    this.#nspawn = undefined;
    if (init) kill(init);
    detach(this.name);
    if (init) await waitUntil(() => !isAlive(init), 5, 0.05);
  }

  async waitForBoot(): Promise<void> {
    const isUp = () => this.succeeds('systemctl is-system-running | grep -qE "running|degraded"');
    const hasEnded = await waitUntil(async () => !this.#nspawn || (await isUp()), BOOT_LIMIT_SECONDS);
    if (!hasEnded) throw this.bootFailure();
  }

  bootFailure(): Error {
    const log = readFileSync(join(this.#folder, 'console.log'), 'utf8');
    return new Error(`${this.name} did not boot. Its console ends with:\n${log.slice(-2000)}`);
  }

  async run(command: string, options: CommandOptions = {}): Promise<CommandResult> {
    const { init } = this;
    if (init) return runInContainer(init, command, options);
    return { stdout: '', stderr: '', rc: 255, secs: 0, note: 'node is powered off' };
  }

  async succeeds(command: string, limit = 15): Promise<boolean> {
    return (await this.run(command, { limit })).rc === 0;
  }

  /** Runs a command of the set-up, without which a recording would be worthless. */
  async prepare(command: string): Promise<void> {
    const { rc, stdout, stderr } = await this.run(command, { limit: 360 });
    if (rc !== 0) throw new Error(`"${command}" ended with status ${rc} on ${this.name}:\n${stdout}${stderr}`);
  }

  #startNspawn(): ChildProcess {
    // Each boot gets a new cgroup, because one whose controllers were delegated accepts no process.
    const cgroup = mkdtempSync(join(this.#cgroup, `${this.name}-`));
    // A killed systemd-nspawn leaves its state in /run/systemd, where it would stop the next boot.
    const script = 'mount -t tmpfs tmpfs /run/systemd && echo $$ > "$0/cgroup.procs" && exec systemd-nspawn "$@"';
    const options = [
      '--quiet',
      '--boot',
      `--directory=${this.#root}`,
      `--machine=${this.name}`,
      `--hostname=${this.name}.example.com`,
      `--network-namespace-path=${namespacePath(this.name)}`,
      '--register=no',
      '--keep-unit',
      '--resolv-conf=off',
      '--timezone=off',
      '--link-journal=no',
      '--console=pipe',
      '--capability=CAP_IPC_LOCK,CAP_SYS_NICE,CAP_NET_ADMIN,CAP_NET_RAW',
      '--drop-capability=CAP_SYS_MODULE',
      ...sharedStorageOptions(this.workspace, this.name),
    ];

    const log = openSync(join(this.#folder, 'console.log'), 'a');
    const nspawn = spawn('unshare', ['--mount', 'sh', '-c', script, cgroup, ...options], {
      detached: true,
      stdio: ['ignore', log, log],
      env: { PATH: SYSTEM_PATH, SYSTEMD_NSPAWN_UNIFIED_HIERARCHY: '1', SYSTEMD_NSPAWN_LOCK: '0' },
    });
    closeSync(log);
    return nspawn;
  }
}
