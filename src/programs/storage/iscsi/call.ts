import { exists } from '../../../machine/files';
import { isActive } from '../../../machine/units';
import { CONFIG_FILE, configured } from '../../../servers/iscsid/settings';
import { Status } from '../../../servers/iscsid/state';
import type { Process } from '../../../shell/process';
import type { Settings } from '../../../world/lio';
import { CommandError } from '../../kit/errors';
import { optionList, type ParsedArgs, refused, unsimulated } from '../../kit/options';

const NO_STARTUP =
  'iscsid is not running. Could not start it up automatically using the startup command in the iscsid.conf iscsid.startup setting. Please check that the file exists or that your init scripts have started iscsid.';

/** The options of iscsiadm(8), in alphabetical order. */
export const OPTIONS = optionList(
  '-d, --debug=LEVEL',
  '-D, --discover',
  '-h, --help',
  '-H, --host=HOST',
  '-I, --interface=IFACE',
  '-k, --killiscsid=PRIORITY',
  '-l, --login',
  '-L, --loginall=WHICH',
  '-u, --logout',
  '-U, --logoutall=WHICH',
  '-m, --mode=MODE',
  '-n, --name=NAME',
  '-W, --no_wait',
  '-o, --op=OPERATION',
  '-p, --portal=PORTAL',
  '-P, --print=LEVEL',
  '-R, --rescan',
  '-S, --show',
  '-r, --sid=SESSION',
  '-s, --stats',
  '-T, --targetname=NAME',
  '-t, --type=TYPE',
  '-v, --value=VALUE',
  '-V, --version',
  unsimulated(
    '-c, --count=COUNT',
    '-x, --index=INDEX',
    '-i, --interval=SECONDS',
    '-a, --ip=ADDRESS',
    '-b, --packetsize=BYTES',
    '-A, --portal_type=TYPE',
  ),
  refused('-C, --submode=MODE'),
);

export const OPERATIONS = ['new', 'delete', 'update', 'show', 'nonpersistent'];

const ERRORS: Readonly<Record<number, string>> = {
  [Status.connection]: 'encountered connection failure',
  [Status.database]: 'encountered iSCSI database failure',
  [Status.invalid]: 'invalid parameter',
  [Status.timeout]: 'connection timed out',
  [Status.pduTimeout]: 'iSCSI PDU timed out',
  [Status.exists]: 'session exists',
  [Status.fatalLogin]: 'encountered non-retryable iSCSI login failure',
  [Status.noDaemon]: 'could not connect to iscsid',
  [Status.authorization]: 'iSCSI login failed due to authorization failure',
  [Status.busy]: 'device or resource in use',
  [Status.notConnected]: 'target likely not connected',
};

export const errorText = (status: number): string => ERRORS[status] ?? 'unknown error';

/** Thrown, it ends iscsiadm with a status and these complaints. */
export function complaint(status: number, ...lines: string[]): CommandError {
  return new CommandError(lines.map((line) => `iscsiadm: ${line}`).join('\n'), status);
}

/** One run of iscsiadm. */
export class Call {
  constructor(
    readonly process: Process,
    readonly given: ParsedArgs<(typeof OPTIONS)[number]['key']>,
  ) {}

  print(...lines: string[]): Promise<void> {
    return this.process.stdout.write(lines.map((line) => `${line}\n`).join(''));
  }

  complain(...lines: string[]): Promise<void> {
    return this.process.stderr.write(lines.map((line) => `iscsiadm: ${line}\n`).join(''));
  }

  does(operation: string): boolean {
    return this.given.values('op').includes(operation);
  }

  /** `-P`. */
  level(highest: number): number {
    const level = Number.parseInt(this.given.value('print') ?? '', 10) || 0;
    if (level > highest)
      throw complaint(Status.invalid, `Invalid info level ${level}. Try 0 ${highest === 1 ? 'or' : '-'} ${highest}.`);
    return Math.max(0, level);
  }

  /** `-p ADDRESS[:PORT][,TAG]`. */
  get portal(): { address: string; port?: number; tag?: number } | undefined {
    const [text, tag] = this.given.value('portal')?.split(',') ?? [];
    if (!text) return undefined;
    const [, address = text, port] = /^\[(.*)\](?::(\d+))?$/.exec(text) ?? /^([^:]*):(\d+)$/.exec(text) ?? [];
    return { address, ...(port && { port: Number(port) }), ...(tag && { tag: Number.parseInt(tag, 10) || 0 }) };
  }

  /** The pairs of `-n` and `-v`. */
  get changes(): Settings {
    const [names, values] = [this.given.values('name'), this.given.values('value')];
    if (names.length === 0 || names.length !== values.length)
      throw complaint(Status.invalid, 'update requires name and value');
    return Object.fromEntries(names.map((name, at) => [name, values[at] as string]));
  }

  /** Whether iscsid answers. Its socket starts it, and iscsid.conf says how to get a socket. */
  async reachDaemon(): Promise<boolean> {
    const { process } = this;
    if (process.machine.iscsi?.daemon) return true;
    const startup = configured(process.machine, { 'iscsid.startup': '' })['iscsid.startup'];
    if (!process.machine.shutdown) {
      if (startup && !isActive(process.machine, 'iscsid.socket')) await process.run(['sh', '-c', startup]);
      if (isActive(process.machine, 'iscsid.socket')) await process.capture(['systemctl', 'start', 'iscsid.service']);
    }
    if (process.machine.iscsi?.daemon) return true;

    if (!exists(process.machine, CONFIG_FILE))
      await this.complain(`can't open iscsid.startup configuration file ${CONFIG_FILE}`);
    if (!startup) await this.complain(NO_STARTUP);
    await this.complain('can not connect to iSCSI daemon (111)!');
    return false;
  }
}
