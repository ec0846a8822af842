import { guestOn } from '../../../../../agents/facts/virtual-domain';
import type { AgentProcess } from '../../scripted';

export const POLL_MS = 1000;

/** `unknown`: libvirt doesn't answer. */
type Presence = 'active' | 'inactive' | 'unknown';

/** A resource's guest, as virsh shows it on this node. */
export class Domain {
  constructor(
    readonly run: AgentProcess,
    readonly name: string,
    readonly config: string,
  ) {}

  get uri(): string {
    return this.run.parameters.hypervisor || 'qemu:///system';
  }

  command(...words: string[]): string[] {
    return ['virsh', `--connect=${this.uri}`, '--quiet', ...words];
  }

  /** Runs a subcommand on the guest, and keeps its output from the log. */
  virsh(subcommand: string, ...options: string[]) {
    return this.run.process.capture(this.command(subcommand, this.name, ...options));
  }

  async presence(): Promise<Presence> {
    const { status, stdout, stderr } = await this.virsh('domstate');
    if (status === 0) return stdout.trim() === 'shut off' ? 'inactive' : 'active';
    return stderr.includes('failed to get domain') ? 'inactive' : 'unknown';
  }

  /** Asks again while libvirt doesn't answer. */
  async awaitPresence(retries = Number.POSITIVE_INFINITY): Promise<Presence> {
    for (let left = retries; ; left--) {
      const presence = await this.presence();
      if (presence !== 'unknown' || left === 0) return presence;

      await this.run.log('INFO', `Virtual domain ${this.name} currently has no state, retrying.`);
      await this.run.process.sleep(POLL_MS);
    }
  }

  /** A guest outlives libvirtd, so without the daemon its process tells whether it runs. */
  async isActive(): Promise<boolean> {
    const presence = await this.presence();
    if (presence !== 'unknown') return presence === 'active';
    return guestOn(this.run.process.machine, this.name) !== undefined;
  }
}
