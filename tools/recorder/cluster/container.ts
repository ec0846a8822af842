import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { mountOverlay } from '../overlay';
import { initBelow, isAlive, kill, SYSTEM_PATH, waitUntil } from '../processes';
import type { Workspace } from '../workspace';
import { type CommandOptions, type CommandResult, runInContainer } from './command';
import { attach, detach, namespacePath, setLink } from './network';
import { ClusterNode, POWERED_OFF, REBOOT_SECONDS } from './node';
import { sharedStorageOptions } from './shared-storage';

/** The exit status of systemd-nspawn when its container asks for a reboot. */
const REBOOT_STATUS = 133;
const BOOT_LIMIT_SECONDS = 180;

/** A node: systemd in a container, on an overlay of the shared root file system. */
export class Container extends ClusterNode {
  #nspawn: ChildProcess | undefined;
  #bootCgroup = '';
  readonly #cgroup: string;
  readonly #root: string;

  constructor(name: string, workspace: Workspace) {
    super(name, workspace);
    this.#cgroup = join('/sys/fs/cgroup', workspace.cgroup);
    this.#root = mountOverlay(name, workspace.root, this.folder);
    writeFileSync(join(this.#root, 'etc/hostname'), `${name}.example.com\n`);
  }

  get pid(): number | undefined {
    return initBelow(this.#nspawn?.pid);
  }

  override get isFrozen(): boolean {
    return this.#nspawn !== undefined && readFileSync(join(this.#bootCgroup, 'cgroup.freeze'), 'utf8').startsWith('1');
  }

  /** The kernel would go on answering pings, so the cables are pulled too. */
  override setFrozen(isFrozen: boolean): void {
    writeFileSync(join(this.#bootCgroup, 'cgroup.freeze'), isFrozen ? '1' : '0');
    for (const nic of [0, 1]) setLink(this.name, nic, isFrozen ? 'down' : 'up');
  }

  protected start(): void {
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

  /** Every process of the node dies with its init. */
  protected async kill(): Promise<void> {
    const init = this.pid;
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

  override async waitUntilReady(): Promise<void> {
    await super.waitUntilReady();

    const hasPcsd = await waitUntil(() => this.succeeds('ss -ltn | grep -q :2224'), 120);
    if (!hasPcsd) throw this.bootFailure();
  }

  async run(command: string, options: CommandOptions = {}): Promise<CommandResult> {
    const init = this.pid;
    if (init) return runInContainer(init, command, options);
    return POWERED_OFF;
  }

  #startNspawn(): ChildProcess {
    // Each boot gets a new cgroup, because one whose controllers were delegated accepts no process.
    this.#bootCgroup = mkdtempSync(join(this.#cgroup, `${this.name}-`));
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

    const log = openSync(this.consoleLog, 'a');
    const nspawn = spawn('unshare', ['--mount', 'sh', '-c', script, this.#bootCgroup, ...options], {
      detached: true,
      stdio: ['ignore', log, log],
      env: { PATH: SYSTEM_PATH, SYSTEMD_NSPAWN_UNIFIED_HIERARCHY: '1', SYSTEMD_NSPAWN_LOCK: '0' },
    });
    closeSync(log);
    return nspawn;
  }
}
