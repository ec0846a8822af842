import type { Process } from '../../../shell/process';
import type { Device, PowerState } from './device';
import { type Settings, seconds } from './settings';

export type PowerCommand = PowerState | 'cycle';

/** The plugs that feed one machine, operated as one. A management board has a single plug without a name. */
export class Plugs {
  readonly #names: string[];

  constructor(
    private readonly process: Process,
    private readonly settings: Settings,
    private readonly device: Device,
  ) {
    this.#names = (settings.get('plug') ?? '').split(settings.get('plug_separator') || ',');
  }

  /** The machine is off only if all its plugs are. Null: a plug gave no answer. */
  async state(): Promise<PowerState | null> {
    const states = new Set<PowerState | null>();
    for (const name of this.#names) states.add((await this.device.state?.(name)) ?? null);
    if (states.has(null)) return null;
    return states.has('on') ? 'on' : 'off';
  }

  /** Sends a command until it has worked, at most `tries` times. Returns whether it has. */
  async command(command: PowerCommand, tries: number): Promise<boolean> {
    if (tries <= 0) return false;

    const answers = [];
    for (const name of this.#names) {
      answers.push(await (command === 'cycle' ? this.device.cycle?.(name) : this.device.change?.(name, command)));
      await this.#pause('power_wait');
    }
    const isObservable = command !== 'cycle' && this.device.state !== undefined;
    const hasWorked = isObservable ? await this.#reaches(command) : answers.every(Boolean);
    return hasWorked || this.command(command, tries - 1);
  }

  /** Despite its unit, power_timeout counts polls: see examples/power.txt. */
  async #reaches(wanted: PowerState): Promise<boolean> {
    let pollsLeft = seconds(this.settings, 'power_timeout') || Number.POSITIVE_INFINITY;
    while ((await this.state()) !== wanted) {
      await this.#pause('stonith_status_sleep');
      if (--pollsLeft <= 0) return false;
    }
    return true;
  }

  async #pause(option: string): Promise<void> {
    const length = seconds(this.settings, option);
    if (length > 0) await this.process.sleep(1000 * length);
  }
}
