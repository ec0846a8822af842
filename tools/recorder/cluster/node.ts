import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Workspace } from '../workspace';
import type { CommandOptions, CommandResult } from './command';

/** How long a node that reboots itself stays off. */
export const REBOOT_SECONDS = 2;

export const POWERED_OFF: CommandResult = { stdout: '', stderr: '', rc: 255, secs: 0, note: 'node is powered off' };

/** A machine of the recorded cluster: a container, or a virtual machine with a kernel of its own. */
export abstract class ClusterNode {
  #pendingBoot: NodeJS.Timeout | undefined;
  /** Holds what the node writes, through all its boots. */
  protected readonly folder: string;
  protected readonly consoleLog: string;

  constructor(
    readonly name: string,
    protected readonly workspace: Workspace,
  ) {
    this.folder = mkdtempSync(join(workspace.scratch, `${name}-`));
    this.consoleLog = join(this.folder, 'console.log');
  }

  /** The process that the node lives and dies with. It changes at each boot, and is undefined while the node is off. */
  abstract get pid(): number | undefined;

  abstract waitForBoot(): Promise<void>;

  abstract run(command: string, options?: CommandOptions): Promise<CommandResult>;

  /** Does nothing if the node is on. */
  protected abstract start(): void;

  protected abstract kill(): Promise<void>;

  powerOn(): void {
    clearTimeout(this.#pendingBoot);
    this.start();
  }

  powerOnAfter(seconds: number): void {
    clearTimeout(this.#pendingBoot);
    this.#pendingBoot = setTimeout(() => this.powerOn(), seconds * 1000);
  }

  /** An abrupt loss of power. */
  powerOff(): Promise<void> {
    clearTimeout(this.#pendingBoot);
    return this.kill();
  }

  abstract get isFrozen(): boolean;

  /** Stops the node without a trace on the network, or lets it go on. A power cut ends this state too. */
  abstract setFrozen(isFrozen: boolean): void;

  /** Waits until a scenario can begin on a new node. */
  async waitUntilReady(): Promise<void> {
    await this.waitForBoot();
    if (!this.pid) throw this.bootFailure();
  }

  protected bootFailure(): Error {
    const log = readFileSync(this.consoleLog, 'utf8');
    return new Error(`${this.name} did not boot. Its console ends with:\n${log.slice(-2000)}`);
  }

  async succeeds(command: string, limit = 15): Promise<boolean> {
    return (await this.run(command, { limit })).rc === 0;
  }

  /** Runs a command of the set-up, without which a recording would be worthless. */
  async prepare(command: string): Promise<void> {
    const { rc, stdout, stderr } = await this.run(command, { limit: 360 });
    if (rc !== 0) throw new Error(`"${command}" ended with status ${rc} on ${this.name}:\n${stdout}${stderr}`);
  }
}
