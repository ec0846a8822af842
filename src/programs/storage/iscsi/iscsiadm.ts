import { notSimulated } from '../../../kernel/support';
import { FileError } from '../../../machine/files';
import { Status } from '../../../servers/iscsid/state';
import { attempt } from '../../kit/errors';
import { program } from '../../kit/program';
import { Call, complaint, errorText, OPERATIONS, OPTIONS } from './call';
import { versionOf } from './database';
import { discoveryMode } from './discovery';
import { ifaceMode } from './iface';
import probed from './modes.json';
import { nodeMode } from './node';
import { hostMode, sessionMode } from './session';

const USAGE = `iscsiadm -m discoverydb [-hV] [-d debug_level] [-P printlevel] [-t type -p ip:port -I ifaceN ... [-Dl]] | [[-p ip:port -t type] [-o operation] [-n name] [-v value] [-lD]]\x20
iscsiadm -m discovery [-hV] [-d debug_level] [-P printlevel] [-t type -p ip:port -I ifaceN ... [-l]] | [[-p ip:port] [-l | -D]] [-W]
iscsiadm -m node [-hV] [-d debug_level] [-P printlevel] [-L all,manual,automatic,onboot] [-W] [-U all,manual,automatic,onboot] [-S] [[-T targetname -p ip:port -I ifaceN] [-l | -u | -R | -s]] [[-o operation ] [-n name] [-v value]]
iscsiadm -m session [-hV] [-d debug_level] [-P printlevel] [-r sessionid | sysfsdir [-R | -u | -s] [-o operation] [-n name] [-v value]]
iscsiadm -m iface [-hV] [-d debug_level] [-P printlevel] [-I ifacename | -H hostno|MAC] [[-o operation ] [-n name] [-v value]] [-C ping [-a ip] [-b packetsize] [-c count] [-i interval]]
iscsiadm -m fw [-d debug_level] [-l] [-W] [[-n name] [-v value]]
iscsiadm -m host [-P printlevel] [-H hostno|MAC] [[-C chap [-x chap_tbl_idx]] | [-C flashnode [-A portal_type] [-x flashnode_idx]] | [-C stats]] [[-o operation] [-n name] [-v value]]\x20
iscsiadm -k priority
`;
const TRY_HELP = "Try `iscsiadm --help' for more information.\n";

async function firmwareMode(): Promise<void> {
  throw complaint(Status.nothingFound, 'Could not get list of targets from firmware. (err 21)');
}

interface Mode {
  run(call: Call): Promise<void>;
  /** The letters of the options that the real tool was seen to reject. */
  readonly rejects: string;
  /** Those that it takes for offload adapters, which are not simulated. */
  readonly lacks?: string;
}

const { rejected } = probed;
const MODES = new Map<string, Mode>([
  // The synopsis offers -W for a discovery, so it is accepted although version 2.1.8 rejects it.
  ['discovery', { run: discoveryMode, rejects: rejected.discovery.replace('W', '') }],
  ['discoverydb', { run: discoveryMode, rejects: rejected.discoverydb.replace('W', '') }],
  ['fw', { run: firmwareMode, rejects: rejected.fw }],
  ['host', { run: hostMode, rejects: rejected.host, lacks: 'Anovx' }],
  ['iface', { run: ifaceMode, rejects: rejected.iface, lacks: 'Habci' }],
  ['node', { run: nodeMode, rejects: rejected.node }],
  ['session', { run: sessionMode, rejects: rejected.session }],
]);

const notAllowed = (mode: string, letter?: string) => `${mode} mode: option '-${letter}' is not allowed/supported`;

async function run(call: Call, name: string): Promise<void> {
  const { given, process } = call;
  const strange = given.values('op').find((operation) => !OPERATIONS.includes(operation));
  if (strange !== undefined) throw complaint(Status.invalid, `can not recognize operation: '${strange}'`);
  const mode = MODES.get(name);
  if (!mode) throw complaint(Status.invalid, 'mode -1 is not yet supported');
  const letters = given.given.flatMap(({ key }) => OPTIONS.find((option) => option.key === key)?.short ?? []);
  const foreign = letters.find((letter) => mode.rejects.includes(letter));
  if (foreign) throw complaint(Status.invalid, notAllowed(name, foreign));
  const lacking = letters.find((letter) => mode.lacks?.includes(letter));
  if (lacking) throw complaint(Status.invalid, notSimulated(`option -${lacking} in ${name} mode`));
  if (Number(given.value('debug')) > 0) await call.complain('Max file limits 1024 524288');
  const onlyLooks =
    (name === 'session' || name === 'host') && given.given.every(({ key }) => key === 'mode' || key === 'print');
  if (process.credentials.uid !== 0 && !onlyLooks)
    throw complaint(
      Status.database,
      'Maybe you are not root?',
      'Could not lock discovery DB: /run/lock/iscsi/lock.write: Permission denied',
    );
  // These become names of files.
  if ((['portal', 'targetname', 'interface'] as const).some((key) => /\/|^\.+$/.test(given.value(key) ?? '')))
    throw complaint(Status.invalid, errorText(Status.invalid));
  await mode.run(call);
}

export const iscsiadm = program(
  (process) => {
    const named = process.argv.find((word) => MODES.has(word));
    return {
      // Only these modes have the options that are not simulated. The others reject them with their own error.
      options:
        named === 'host' || named === 'iface' ? OPTIONS : OPTIONS.map((option) => ({ ...option, support: undefined })),
      status: Status.invalid,
      usage: named ? `iscsiadm: ${notAllowed(named, '?')}\n` : TRY_HELP,
      answers: { help: USAGE, version: `iscsiadm version ${versionOf(process.machine)}\n` },
    };
  },
  async (process, given) => {
    if (given.has('killiscsid'))
      return (await process.capture(['systemctl', 'stop', 'iscsid.service'])).status && Status.access;
    const mode = given.value('mode');
    if (mode === undefined) {
      await process.stderr.write(TRY_HELP);
      return Status.invalid;
    }
    return attempt(process, async () => {
      try {
        await run(new Call(process, given), mode);
      } catch (error) {
        throw error instanceof FileError ? complaint(Status.database, `Could not open ${error.message}`) : error;
      }
    });
  },
);
