import { FileError, normalizePath, peekInode, readFileIfThere, writeFile } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import { fenceAgent } from './agent';
import { OUTPUT_OPTIONS, TIMING_OPTIONS } from './common-options';
import { misuse } from './failures';
import { FenceError } from './log';
import { reservationAttempt } from './reservation-attempt';
import type { Settings } from './settings';

const OPTIONS = [
  '-d, --devices=[devices]',
  '-k, --key=[key]',
  '-n, --plug=[key]',
  '-o, --action=[action]',
  '--suppress-errors',
  ...OUTPUT_OPTIONS,
  '--plug-separator=[char]',
  '--store-path=[path]',
  '--mpathpersist-path=[path]',
  ...TIMING_OPTIONS,
  '--retry-on=[attempts]',
  '--use-sudo',
  '--sudo-path=[path]',
];

/** "Write Exclusive, registrants only". */
const TYPE = '--prout-type=5';

/** The reservations of one multipath device, by way of mpathpersist. */
class Reservations {
  constructor(
    readonly process: Process,
    readonly settings: Settings,
    readonly path: string,
  ) {}

  async #run(...words: string[]): Promise<string | undefined> {
    const { process, settings, path } = this;
    const sudo = settings.has('use_sudo') ? [settings.get('sudo_path') ?? 'sudo'] : [];
    const argv = [...sudo, settings.get('mpathpersist_path') ?? 'mpathpersist', ...words, '-d', path];
    const { status, stdout } = await process.capture(argv);
    if (status === 127) misuse(`Unable to run ${argv.join(' ')}`);
    return status === 0 ? stdout : undefined;
  }

  async has(key: string): Promise<boolean> {
    const said = (await this.#run('-i', '-k')) ?? misuse(`Cannot get registration keys on device "${this.path}"`);
    return said.split('\n').some((line) => line.trim() === `0x${key}`);
  }

  async #isReserved(): Promise<boolean> {
    return /Key\s*=/.test((await this.#run('-i', '-r')) ?? '');
  }

  /** Each line has a device and the key that this node has registered on it since the boot. */
  get #store(): string {
    return `${this.settings.get('store_path')}/mpath.devices`;
  }

  #note(key: string): void {
    const line = `${this.path}\t${key}\n`;
    if (readFileIfThere(this.process.machine, this.#store)?.includes(line)) return;
    try {
      this.process.transact((world, machine) => {
        const { credentials: as } = this.process;
        writeFile(machine, this.#store, line, { time: world.epoch + world.now, as, append: true, makeParents: true });
      });
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      misuse(`Failed: Cannot open file "${this.#store}"`);
    }
  }

  async unfence(key: string): Promise<boolean> {
    await this.#run('-o', '--register-ignore', `--param-sark=${key}`);
    if (!(await this.has(key))) return false;
    this.#note(key);
    if (!(await this.#isReserved())) await this.#run('-o', '--reserve', TYPE, `--param-rk=${key}`);
    return this.#isReserved();
  }

  async fence(key: string): Promise<boolean> {
    const noted =
      readFileIfThere(this.process.machine, this.#store) ?? misuse(`Failed: Cannot open file "${this.#store}"`);
    const own = noted
      .split('\n')
      .findLast((line) => line.startsWith(`${this.path}\t`))
      ?.split('\t')[1];
    if (own && (await this.has(key)))
      await this.#run('-o', '--preempt', TYPE, `--param-rk=${own}`, `--param-sark=${key}`);
    return !(await this.has(key)) && this.#isReserved();
  }
}

/** fence_mpath: as fence_scsi, but for all paths of a device, and with keys that the administrator chooses. */
export const fenceMpath = fenceAgent(OPTIONS, (process, settings, _facts, log) => {
  log.quiet ||= settings.has('suppress_errors');
  const isMonitor = settings.get('action') === 'monitor';
  const given = settings.get('key') || settings.get('plug') || '';
  if (!given && !isMonitor) misuse('Failed: You have to enter plug number or machine identification');
  const key = given.toLowerCase().replace(/^(0x)?0*/, '');
  const disks = settings.get('devices')?.match(/[^\s,]+/g) ?? misuse('Failed: No devices found');
  if (!isMonitor) process.announce(reservationAttempt({ tool: 'mpathpersist', settings, key }, disks, process.cwd));

  const devices = disks.map((path) => {
    const kind = peekInode(process.machine, normalizePath(path, process.cwd))?.kind;
    if (kind !== 'block') misuse(`Failed: device "${path}" ${kind ? 'is not a block device' : 'does not exist'}`);
    return new Reservations(process, settings, path);
  });
  if (isMonitor) return { list: async () => [] };
  return {
    repeatsOn: true,
    async state() {
      let count = 0;
      for (const device of devices) if (await device.has(key)) count++;
      return count >= (settings.get('action') === 'on' ? devices.length : 1) ? 'on' : 'off';
    },
    async change(_plug, to) {
      let failures = 0;
      for (const device of devices) if (!(await device[to === 'on' ? 'unfence' : 'fence'](key))) failures++;
      if (failures > 0) throw new FenceError(`Failed to verify ${failures} device(s)`);
    },
  };
});
