import { notSimulated } from '../../../kernel/support';
import { profileOf } from '../../../machine/distribution/profile';
import { exists } from '../../../machine/files';
import { explainMissing } from '../../../machine/packages/unsimulated/missing';
import { mangleUnitName } from '../../../machine/unitfile';
import { unitFileNames } from '../../../machine/unitload';
import { isManaged } from '../../../machine/units';
import type { Process, Program } from '../../../shell/process';
import { findSignal } from '../../../shell/signals';
import { offerPackages } from '../../families';
import { failWith } from '../../kit/errors';
import { harmless, optionList, type ParsedArgs, refused, unsimulated } from '../../kit/options';
import { programName, readCommandLine } from '../../kit/program';
import { type Verb, type Verbs, verbLines, verbTable } from '../../kit/verbs';
import { type Call, type RunVerb, readVerb } from './call';
import { loadDeviceUnits } from './devices';
import { changeFiles } from './enable';
import { changeUnits } from './jobs';
import type { ListOptions } from './lists';
import { powerVerbs, shutdownProgram } from './poweroff';
import { isActive, isEnabled, isFailed } from './state-verbs';

const specs = optionList(
  '--now',
  '--no-pager',
  '--no-legend',
  '--no-block',
  harmless('--no-reload', '--no-wall'),
  '--no-warn',
  '--no-ask-password',
  '--plain',
  '-q, --quiet',
  '-a, --all',
  '-l, --full',
  '-f, --force',
  '-r, --recursive',
  '--reverse',
  unsimulated('--after  systemctl show -p After', '--before  systemctl show -p Before'),
  harmless('--system'),
  refused('--global', '--user'),
  '--runtime',
  '--failed',
  '--value',
  unsimulated('--wait'),
  refused('--dry-run'),
  '--version',
  '-h, --help',
  unsimulated('--show-types'),
  harmless('-i, --ignore-inhibitors'),
  '-t, --type=VALUE',
  '--state=VALUE',
  '-p, --property=VALUE',
  '-n, --lines=VALUE',
  unsimulated('-o, --output=VALUE  journalctl -o'),
  '-s, --signal=VALUE',
  '--kill-whom, --kill-who=VALUE',
  unsimulated('--job-mode=VALUE'),
  '-H, --host=VALUE',
  '-M, --machine=VALUE',
  refused('--root=VALUE'),
  harmless('--message=VALUE'),
  unsimulated('--preset-mode=VALUE'),
);

/** Verbs that only show something. */
const QUERY = /^(list-.*|is-.*|show.*|status|cat|get-default|help)$/;

/** What a call over the bus takes, in ms. */
const BUS_MS = 8;

function listOptions({ operands, options }: Call): ListOptions {
  const words = (key: string) => options.values(key).flatMap((value) => value.split(','));
  return {
    all: options.has('all'),
    types: words('type').filter((word) => word !== 'help'),
    states: [...words('state'), ...(options.has('failed') ? ['failed'] : [])],
    patterns: operands,
    legend: !options.has('no-legend') && !options.has('quiet'),
    plain: options.has('plain'),
  };
}

const print =
  (list: 'listUnits' | 'listSockets' | 'listTimers' | 'listFiles'): RunVerb =>
  async (call) => {
    await call.process.stdout.write((await import('./lists'))[list](call.process, listOptions(call)));
    return 0;
  };

/** The two modes' units conflict: starting one ends the other. */
const enter =
  (target: string): RunVerb =>
  (call) =>
    changeUnits({ ...call, verb: 'isolate', operands: [target] });

/** `--host`: the same call on another machine, through ssh. */
async function remotely(process: Process, host: string, { given, operands }: ParsedArgs): Promise<number> {
  const options = given
    .filter(({ key }) => key !== 'host')
    .map(({ key, value }) => `--${key}${value === null ? '' : `=${value}`}`);
  const words = [...options, '--', ...operands].map((word) => `'${word.replaceAll("'", "'\\''")}'`);
  const status = await process.run(['ssh', host, ['systemctl', ...words].join(' ')]);
  if (status !== 255) return status;
  return failWith(process, 'Failed to get properties: Transport endpoint is not connected');
}

/** pcs starts and enables units through systemctl, and shouldn't wait for the download of the other verbs. */
const query =
  (name: keyof typeof import('./queries')): RunVerb =>
  async (call) =>
    (await import('./queries'))[name](call);

/** Verbs that ask, and small changes of the manager. */
const queryVerbs: Readonly<Record<string, RunVerb>> = {
  'is-active PATTERN...  Tell whether units run': isActive,
  'is-failed PATTERN...  Tell whether units failed': isFailed,
  'show [PATTERN...|JOB...]  Show properties of units or of the manager': query('show'),
  'cat PATTERN...  Print the text that defines units': query('cat'),
  'list-dependencies [UNIT...]  Show what units need, as a tree': query('listDependencies'),
  'kill UNIT...  Send a signal to the processes of units': query('kill'),
  'reset-failed [PATTERN...]  Forget that units failed': query('resetFailed'),
};

const fileVerbs: Readonly<Record<string, RunVerb>> = {
  'is-enabled UNIT...  Tell whether units start at boot': isEnabled,
  'edit UNIT...  Write drop-ins for units': async (call) => (await import('./edit')).edit(call),
  'set-property UNIT PROPERTY=VALUE...  Set limits of a unit': async (call) =>
    (await import('./edit')).setProperty(call),
  'get-default  Show what the machine boots to': query('getDefault'),
  'set-default TARGET  Set what the machine boots to': query('setDefault'),
};

const managerVerbs: Readonly<Record<string, RunVerb>> = {
  'list-jobs [PATTERN...]  Show what is being started or stopped': query('listJobs'),
  'daemon-reload  Read all unit files again': query('daemonReload'),
  'daemon-reexec  The same, in a new process': query('daemonReload'),
  'is-system-running  Tell whether everything is up': query('isSystemRunning'),
};

/** Every verb, as the usage screen groups them. */
const GROUPS: Readonly<Record<string, Verbs<Verb<RunVerb>>>> = {
  'Unit Commands': verbTable({
    'list-units [PATTERN...]  Show units in memory': print('listUnits'),
    'list-sockets [PATTERN...]  Show sockets and what they start': print('listSockets'),
    'list-timers [PATTERN...]  Show timers, the next one first': print('listTimers'),
    'status [PATTERN...|PID...]  Show how units are doing, with their last messages': async (call: Call) =>
      (await import('./statusverb')).unitVerbStatus(call),
    ...queryVerbs,
    'start UNIT...  Start units': changeUnits,
    'stop UNIT...  Stop units': changeUnits,
    'reload UNIT...  Let units read their configuration again': changeUnits,
    'restart UNIT...  Stop and start units': changeUnits,
    'try-restart UNIT...  Restart those that run': changeUnits,
    "reload-or-restart UNIT...  Restart those that can't reload": changeUnits,
    'try-reload-or-restart UNIT...  The same for those that run': changeUnits,
    'force-reload UNIT...': changeUnits,
    'condrestart UNIT...': changeUnits,
    'isolate UNIT  Start a unit and stop all others': changeUnits,
  }),
  'Unit File Commands': verbTable({
    'list-unit-files [PATTERN...]  Show unit files and whether they are enabled': print('listFiles'),
    'enable UNIT...  Start units at boot': changeFiles,
    'disable UNIT...  Leave units out at boot': changeFiles,
    'reenable UNIT...  Disable and enable units': changeFiles,
    'preset UNIT...  Enable or disable units as the distribution does': changeFiles,
    'mask UNIT...  Let nothing start units': changeFiles,
    'unmask UNIT...  Allow it again': changeFiles,
    'link PATH...  Add unit files from elsewhere': changeFiles,
    'revert UNIT...  Go back to the files of the package': changeFiles,
    ...fileVerbs,
  }),
  'Manager Commands': verbTable(managerVerbs),
  'System Commands': verbTable({
    'default  Go on into the usual mode': enter('default.target'),
    'emergency  Stop all but a shell for root': enter('emergency.target'),
    ...powerVerbs,
  }),
};

export const verbs: Verbs<Verb<RunVerb>> = Object.assign({}, ...Object.values(GROUPS));

const USAGE = `systemctl [OPTIONS...] COMMAND ...

Starts, stops and inspects services, and chooses which of them start at boot.
${Object.entries(GROUPS)
  .map(([title, group]) => `\n${title}:\n${verbLines(group, 38)}`)
  .join('')}`;

/** `--type` also takes a load state. */
const TYPE =
  /^(service|mount|swap|socket|target|device|automount|timer|path|slice|scope|stub|loaded|not-found|bad-setting|error|merged|masked|help)$/;

function valueComplaint({ value, values }: ParsedArgs): string | undefined {
  const type = values('type')
    .flatMap((list) => list.split(','))
    .find((word) => !TYPE.test(word));
  if (type !== undefined)
    return `Unknown unit type or load state '${type}'.\nUse -t help to see a list of allowed values.`;
  const [lines = '0', signal = 'TERM'] = [value('lines'), value('signal')];
  if (!/^\d+$/.test(lines)) return `Failed to parse lines '${lines}'`;
  return findSignal(signal) ? undefined : `Failed to parse signal string "${signal}".`;
}

/** `systemctl`, and the names it has as halt, poweroff, reboot, shutdown … */
export const systemctl: Program = async (process) => {
  const name = programName(process);
  if (name !== 'systemctl') return shutdownProgram(process);
  const options = await readCommandLine(process, {
    options: specs,
    answers: { help: USAGE },
    changesNothing: ({ operands: [verb = 'list-units'] }) => QUERY.test(verb),
  });
  if (typeof options === 'number') return options;
  if (options.has('version')) {
    const { version } = profileOf(process.machine).systemd;
    await process.stdout.write(
      `systemd 252 (${version})\n+PAM +AUDIT +SELINUX -APPARMOR +IMA +SMACK +SECCOMP +GCRYPT +GNUTLS +OPENSSL +ACL +BLKID +CURL +ELFUTILS -FIDO2 +IDN2 -IDN -IPTC +KMOD +LIBCRYPTSETUP +LIBFDISK +PCRE2 -PWQUALITY +P11KIT -QRENCODE +TPM2 +BZIP2 +LZ4 +XZ +ZLIB +ZSTD -BPF_FRAMEWORK +XKBCOMMON +UTMP +SYSVINIT default-hierarchy=unified\n`,
    );
    return 0;
  }
  const complaint = valueComplaint(options);
  if (complaint !== undefined) return failWith(process, complaint);
  const called = await readVerb(process, verbs, options.operands);
  if (typeof called === 'number') return called;
  const host = options.value('host');
  if (host !== undefined) return remotely(process, host, options);
  if (!isManaged(process.machine)) return failWith(process, 'Failed to connect to bus: No such file or directory');
  await process.sleep(BUS_MS);
  loadDeviceUnits(process, called.operands, options.values('type'));
  const status = await called.run({ ...called, process, options });
  if (status !== 0 && !called.verb.startsWith('is-')) await explainMissingUnits(process, called.operands);
  return status;
};

/** Says so where a unit is missing because the simulation lacks it, not because of a typo. */
async function explainMissingUnits(process: Process, operands: readonly string[]): Promise<void> {
  const files = unitFileNames(process.machine);
  for (const unit of operands.map((name) => mangleUnitName(name)).filter((name) => !files.includes(name))) {
    await offerPackages();
    const unsimulatedMessage = await explainMissing(process.machine, unit);
    if (unsimulatedMessage) await process.stderr.write(`systemctl: ${unsimulatedMessage.message}\n`);
    const script = `/etc/init.d/${unit.replace(/\.service$/, '')}`;
    if (exists(process.machine, script))
      await process.stderr.write(`systemctl: ${notSimulated(`making a unit of ${script}`, 'a unit file')}\n`);
  }
}
