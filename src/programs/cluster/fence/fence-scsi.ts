import { profileOf } from '../../../machine/distribution/profile';
import { FileError, normalizePath, peekInode, readFileIfThere } from '../../../machine/files';
import { md5 } from '../../../machine/md5';
import type { Process } from '../../../shell/process';
import { findDevice } from '../../../storage/devices';
import { storeFile } from '../../kit/store-file';
import { fenceAgent } from './agent';
import { OUTPUT_OPTIONS, TIMING_OPTIONS } from './common-options';
import type { PowerState } from './device';
import { fail, misuse } from './failures';
import { type AgentLog, FenceError } from './log';
import { reservationAttempt } from './reservation-attempt';
import { type Settings, seconds } from './settings';

const OPTIONS = [
  '-d, --devices=[devices]',
  '-n, --plug=[nodename]',
  '-k, --key=[key]',
  '-a, --aptpl',
  '-o, --action=[action]',
  '--readonly',
  '--suppress-errors',
  '-f, --logfile',
  ...OUTPUT_OPTIONS,
  '--plug-separator=[char]',
  ...TIMING_OPTIONS,
  '--retry-on=[attempts]',
  '--corosync-cmap-path=[path]',
  '--sg_persist-path=[path]',
  '--sg_turs-path=[path]',
  '--vgs-path=[path]',
  '--key-value',
];

/** "Write Exclusive, registrants only": who has a key may write, and everybody may read. */
const TYPE = ['-T', '5'];
/** What one of its tools takes. */
const TOOL_MS = 8;

/** The agent's dealings with the disks, all by other programs. */
class Registrar {
  constructor(
    readonly process: Process,
    readonly settings: Settings,
    readonly log: AgentLog,
  ) {}

  /** What a tool prints; undefined: it has failed. */
  async run(tool: 'sg_persist' | 'sg_turs' | 'corosync_cmap' | 'vgs', ...words: string[]): Promise<string | undefined> {
    const argv = [this.settings.get(`${tool}_path`) ?? tool, ...words];
    const limit = seconds(this.settings, 'power_timeout');
    await this.log.say('INFO', `Executing: ${argv.join(' ')}\n`);
    await this.process.sleep(TOOL_MS);
    const { status, stdout, stderr } = await this.process.capture(limit > 0 ? ['timeout', `${limit}`, ...argv] : argv);
    if (status === 124) fail('timedOut');
    if (status === 127) misuse(`Unable to run ${argv.join(' ')}\n`);
    await this.log.say('DEBUG', `${status} ${stdout} ${stderr}\n`);
    return status === 0 ? stdout : undefined;
  }

  /** A TEST UNIT READY goes first: it takes the unit attention that would fail the command. */
  async #persist(disk: string, ...words: string[]): Promise<string | undefined> {
    await this.run('sg_turs', disk);
    return this.run('sg_persist', '-n', ...words, '-d', disk);
  }

  async #read(disk: string, what: 'registration keys' | 'reservation key'): Promise<string[]> {
    const said = await this.#persist(
      disk,
      '-i',
      ...(this.settings.has('readonly') ? ['-y'] : []),
      what === 'reservation key' ? '-r' : '-k',
    );
    return said === undefined
      ? misuse(`Cannot get ${what} on device "${disk}"`)
      : (said.match(/(?<=(?:\s|Key=)0x)\w+/g) ?? []);
  }

  async #has(disk: string, key: string): Promise<boolean> {
    return (await this.#read(disk, 'registration keys')).includes(key);
  }

  async #holder(disk: string): Promise<string | undefined> {
    return (await this.#read(disk, 'reservation key'))[0];
  }

  async #isReserved(disk: string): Promise<boolean> {
    return (await this.#holder(disk)) !== undefined;
  }

  /** Writes to a disk unless a goal is met already. Only the disk's state counts, since another node may get there first. */
  async #ensure(disk: string, isMet: () => Promise<boolean>, command: readonly string[]): Promise<boolean> {
    if (await isMet()) return true;
    await this.#persist(disk, '-o', ...command);
    return isMet();
  }

  #notePath(kind: 'key' | 'dev'): string {
    return `${profileOf(this.process.machine).fenceScsi.storePath}.${kind}`;
  }

  /** What this node's unfencing has noted since the boot. */
  noted(kind: 'key' | 'dev'): string {
    const path = this.#notePath(kind);
    return readFileIfThere(this.process.machine, path)?.trim() ?? misuse(`Failed: Cannot open file "${path}"`);
  }

  #note(kind: 'key' | 'dev', line: string): void {
    const path = this.#notePath(kind);
    const append = kind === 'dev';
    if (append && readFileIfThere(this.process.machine, path)?.split('\n').includes(line)) return;
    try {
      storeFile(this.process, path, `${line}\n`, { as: this.process.credentials, append, makeParents: true });
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      misuse(`Failed: Cannot open file "${path}"`);
    }
  }

  /** A node can fence if its tools work and it was unfenced itself. The disks aren't asked: see examples/keys.txt. */
  async checkReadiness(): Promise<void> {
    for (const tool of ['sg_persist', 'sg_turs'] as const) {
      const version = await this.run(tool, '-V');
      if (version === undefined) throw new FenceError(`Unable to run ${this.settings.get(`${tool}_path`)}`);
    }
    this.noted('key');
  }

  /** The target's key, spelled as sg_persist prints it. */
  async targetKey(): Promise<string> {
    const { settings } = this;
    const node = settings.get('plug') || settings.get('nodename');
    const key = settings.get('key') || (await this.#keyOf(node || misuse('Failed: nodename or key is required')));
    return key.toLowerCase().replace(/^(0x)?0*/, '') || misuse('Failed: key cannot be 0');
  }

  /** Four digits for the cluster, and four for the node: its place in the node list, or a hash of its name. */
  async #keyOf(node: string): Promise<string> {
    const cluster = /= (\S+)/.exec((await this.run('corosync_cmap', 'totem.cluster_name')) ?? '')?.[1];
    const prefix = md5(cluster ?? misuse('Failed: cannot get cluster name')).slice(0, 4);
    if (this.settings.get('key_value') === 'hash') return prefix + md5(node).slice(0, 4);
    const entries = ((await this.run('corosync_cmap', 'nodelist')) ?? '').matchAll(
      /\.(\d+)\.(?:name|ring\d_addr) \(str\) = (.*)/g,
    );
    const place = [...entries].find((entry) => entry[2] === node)?.[1];
    return (
      prefix +
      (place ?? misuse('Failed: unable to parse output of corosync-cmapctl or node does not exist')).padStart(4, '0')
    );
  }

  /** Those that were named, or else those of shared volume groups. */
  async disks(): Promise<string[]> {
    const named = this.settings.get('devices');
    if (named !== undefined) return named.match(/[^\s,]+/g) ?? [];
    const listed = await this.run('vgs', '--noheadings', '--separator', ':', '--options', 'vg_attr,pv_name');
    return (listed ?? misuse('Failed: Cannot get clvm devices')).match(/(?<=[cs]:)\S+/g) ?? [];
  }

  /** A node is fenced when its key is on none of the disks, and unfenced when it is on all. */
  async state(disks: readonly string[], key: string): Promise<PowerState> {
    let count = 0;
    for (const disk of disks) {
      const kind = peekInode(this.process.machine, normalizePath(disk, this.process.cwd))?.kind;
      if (kind !== 'block') misuse(`Failed: device "${disk}" ${kind ? 'is not a block device' : 'does not exist'}`);
      await this.run('sg_turs', disk);
      if (await this.#has(disk, key)) count++;
      else await this.log.say('DEBUG', `No registration for key ${key} on device ${disk}\n`);
    }
    return count >= (this.settings.get('action') === 'on' ? disks.length : 1) ? 'on' : 'off';
  }

  /** Registers this machine, by every path, and reserves a disk that nobody has. Gives whether both stand. */
  async unfence(disk: string, key: string): Promise<boolean> {
    this.#note('key', key);
    const device = findDevice(this.process.machine, normalizePath(disk, this.process.cwd));
    const isMap = device?.type === 'mpath';
    for (const name of isMap ? device.below : [device?.name]) {
      if (isMap || (await this.#holder(`/dev/${name}`)) !== key)
        await this.#persist(`/dev/${name}`, '-o', '-I', '-S', key, ...(this.settings.has('aptpl') ? ['-Z'] : []));
    }
    if (!(await this.#has(disk, key))) return false;
    this.#note('dev', disk);
    return this.#ensure(disk, () => this.#isReserved(disk), ['-R', ...TYPE, '-K', key]);
  }

  /** Takes a node's key away. Without a reservation that would keep nobody out, so that counts as a failure. */
  async fence(disk: string, key: string): Promise<boolean> {
    const own = this.noted('key');
    if (own === key) misuse('Failed: keys cannot be same. You can not fence yourself.');
    const isRemoved = async () => !(await this.#has(disk, key));
    return (await this.#ensure(disk, isRemoved, ['-A', ...TYPE, '-K', own, '-S', key])) && this.#isReserved(disk);
  }
}

/** fence_scsi: leaves a node running, and takes its right to write to shared disks. */
export const fenceScsi = fenceAgent(OPTIONS, async (process, settings, _facts, log) => {
  const registrar = new Registrar(process, settings, log);
  log.quiet ||= settings.has('suppress_errors');
  if (settings.get('action') === 'monitor') {
    await registrar.checkReadiness();
    return {};
  }

  const key = await registrar.targetKey();
  const disks = await registrar.disks();
  if (disks.length === 0) misuse('Failed: No devices found');
  process.announce(reservationAttempt({ tool: 'sg_persist', settings, key }, disks, process.cwd));
  return {
    repeatsOn: true,
    state: () => registrar.state(disks, key),
    async change(_plug, to) {
      let failures = 0;
      for (const disk of disks) if (!(await registrar[to === 'on' ? 'unfence' : 'fence'](disk, key))) failures++;
      if (failures > 0) throw new FenceError(`Failed to verify ${failures} device(s)`);
    },
  };
});
