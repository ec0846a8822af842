/** What all of LVM's commands have in common: how they are called, and what happens before their own work. */

import { entryOf } from '../../../kernel/records';
import { notSimulated, unsimulatedAmong } from '../../../kernel/support';
import { errorText, FileError } from '../../../machine/files';
import { isSuspended } from '../../../machine/process-records';
import { noticeNotSimulated } from '../../../machine/support-notice';
import type { Process } from '../../../shell/process';
import { ioFailure } from '../../../storage/io';
import { isStopped } from '../../../storage/lockspaces';
import { Config, ConfigError, FilterError } from '../../../storage/lvm/config';
import { overlay, ParseError, parseText, type Section } from '../../../storage/lvm/text';
import type { Machine } from '../../../world/machine';
import { getopt } from '../../kit/dialects';
import { type Dialect, type Option, optionList, type ParsedArgs, UsageError } from '../../kit/options';
import { readCommandLine } from '../../kit/program';
import { optionLines } from '../../kit/usage';
import { at } from '../storage-utils/access';
import { activationAttempts } from './attempts';
import { reportFindings } from './findings';
import { LOCKD_SOCKET, lockdProcess, lvmLockspaces, wasLockdKilled } from './lockd';
import { warnOfMultipath } from './multipath-warnings';
import { FAILED, LvmError, Session } from './session';
import { LVM_SETTINGS, realSettings } from './setting-support';
import { settingProblems } from './settings';
import { sizeProblem } from './sizes';
import { usualValue, withOlderNames } from './spellings';
import { fallbackOptions } from './unsimulated';

export interface Command {
  readonly summary: string;
  /** Its forms, without its name. */
  readonly synopsis: readonly string[];
  /** As `optionList` reads them. */
  readonly options?: readonly string[];
  /** Whether a call is one of its forms. Absent: every call is. */
  readonly fits?: (given: ParsedArgs) => boolean;
  /** It looks at no disk. */
  readonly offline?: true;
  run(lvm: Session): Promise<void> | void;
}

export type Commands = Readonly<Record<string, Command>>;

const INVALID = 3;
const NOT_STARTED = 4;
const SCAN_MS = 30;
const RETRY_MS = 500;

export const VERSION = [
  'LVM version:     2.03.16(2) (2022-05-18)',
  'Library version: 1.02.185 (2022-05-18)',
  'Driver version:  4.47.0',
];
export const FORCE = '-f, --force  ask less; twice: override protections';
export const SELECT = '-S, --select=String  only what fits a condition on fields';
export const ADD_TAG = '--addtag=Tag  add a tag';
export const TAGS = [ADD_TAG, '--deltag=Tag  remove a tag'];
export const AUTOACTIVATION = '--setautoactivation=y|n  whether it is activated when its disks appear';

const COMMON = [
  '--config=String  settings in the syntax of lvm.conf, for this run',
  '--devices=PV  look only at these devices, whatever the devices file says',
  '--devicesfile=String  another devices file; "" for none',
  '--nolocking  take no locks',
  '-q, --quiet  twice: do not tell what was done',
  '-t, --test  change nothing',
  '-v, --verbose  more columns in reports',
  '-y, --yes  answer every question with yes',
  '-h, --help, --longhelp  this text',
  '--version  the version',
];

export const optionsOf = ({ options = [] }: Command): readonly Option[] => optionList(...options, ...COMMON);

/** Fits calls with so many operands. */
export const takes =
  (least: number, most = Number.POSITIVE_INFINITY) =>
  ({ operands: { length } }: ParsedArgs): boolean =>
    length >= least && length <= most;

const UNPARSED = 'Error during parsing of command line.';
const dialect: Dialect = { ...getopt, status: INVALID, complaint: (name, said) => `${name}: ${said}\n  ${UNPARSED}\n` };
const indented = (lines: readonly string[]) => lines.map((line) => `  ${line}\n`).join('');

interface Syntax {
  readonly name: string;
  readonly options: readonly Option[];
  readonly forms: string;
  readonly answers: { readonly help: string; readonly version: string };
}

/** Kept, because resource agents run the same few commands at every monitor. */
const syntaxes = new WeakMap<Command, Syntax>();

function syntaxOf(name: string, command: Command): Syntax {
  const implemented = optionsOf(command);
  const options = [...implemented, ...fallbackOptions(name, implemented)].map(withOlderNames);
  const forms = indented(command.synopsis.map((form) => `${name} ${form}`.trim()));
  const help = `  ${name} - ${command.summary}\n\n${forms}\n${optionLines(implemented)}`;
  const syntax = { name, options, forms, answers: { help, version: indented(VERSION) } };
  syntaxes.set(command, syntax);
  return syntax;
}

/** An option's placeholder says which values it takes. Gives what LVM says beside that it is invalid. */
function valueProblem(placeholder: string, value: string): string[] | undefined {
  const sign = /^[+-]/.exec(value)?.[0];
  const kind = /Size|Number/.exec(placeholder)?.[0];
  if (kind && sign === '-' && !placeholder.includes(sign))
    return [`${kind === 'Size' ? 'Size' : 'Extents'} may not be negative.`];
  if (kind && sign === '+' && placeholder.startsWith('[-]'))
    return [`${kind === 'Size' ? 'Size' : 'Extents'} may not be positive.`];
  if (kind === 'Size') return sizeProblem(value);
  if (kind === 'Number') return /^[+-]?\d+(%(VG?|LV?|P(VS?)?|F(R|REE)?|O(R|RIGIN)?))?$/i.test(value) ? undefined : [];
  if (placeholder.endsWith('Count'))
    return (placeholder === 'Count' ? /^\d+$/ : /^[+-]?\d+$/).test(value) ? undefined : [];
  if (placeholder === 'Tag') return /^@?[\w+.\-/=!:&#]+$/.test(value) ? undefined : [];
  return !placeholder.includes('|') || placeholder.split('|').includes(value) ? undefined : [];
}

async function readArguments(
  process: Process,
  name: string,
  command: Command,
  words: readonly string[],
): Promise<ParsedArgs | number> {
  const syntax = syntaxes.get(command);
  const { options, forms, answers } = syntax?.name === name ? syntax : syntaxOf(name, command);
  // LVM takes --lock-start for --lockstart.
  const joined = words.map((word) =>
    word.replace(
      /(?<=^--)[^=]+/,
      (typed) => options.flatMap(({ long = [] }) => long).find((each) => each === typed.replaceAll('-', '')) ?? typed,
    ),
  );
  const given = await readCommandLine(process, { options, dialect, name, answers, argv: [name, ...joined] });
  if (typeof given === 'number') return given;
  for (const [at, { key, value: typed }] of given.given.entries()) {
    const value = typed && usualValue(key, typed);
    given.given[at] = { key, value };

    const problem =
      value !== null && valueProblem(options.find((option) => option.key === key)?.placeholder ?? '', value);
    if (!problem) continue;
    await process.stderr.write(indented([...problem, `Invalid argument for --${key}: ${value}`, UNPARSED]));
    return INVALID;
  }
  if (command.fits?.(given) ?? true) return given;
  await process.stderr.write(
    `  No command with matching syntax recognised.  Run '${name} --help' for more information.\n`,
  );
  if (command.synopsis.length === 1) {
    await process.stderr.write('  Correct command syntax is:\n');
    await process.stdout.write(`${forms}\n`);
  }
  return INVALID;
}

/** The option --devices can be repeated, and takes lists. */
function namedDevices(given: ParsedArgs): string[] | undefined {
  if (!given.has('devices')) return undefined;
  if (given.has('devicesfile')) throw new UsageError('A --devices list cannot be used with --devicesfile.');
  return given.values('devices').flatMap((list) => list.split(','));
}

function overrides(given: ParsedArgs): Section {
  const tree: Section = new Map();
  const file = given.value('devicesfile');
  if (file?.includes('/')) throw new UsageError('Invalid devices file name.');
  if (file !== undefined) tree.set('devices', parseText('use_devicesfile=1').set('devicesfile', file));
  if (given.value('autobackup') === 'n') tree.set('backup', parseText('backup=0 archive=0'));
  if (given.has('nolocking')) tree.set('global', parseText('use_lvmlockd=0'));
  try {
    return overlay(tree, parseText(given.values('config').join('\n')));
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    throw new UsageError(`${error.message}\nFailed to set overridden configuration entries.`);
  }
}

/** A command hangs as long as one of its disks doesn't answer, or its locks are being recovered. */
async function reachDisks(lvm: Session): Promise<void> {
  const { process, config } = lvm;
  if (process.credentials.uid !== 0)
    throw new LvmError(
      'WARNING: Running as a non-root user. Functionality may be unavailable.',
      '/run/lock/lvm/P_global:aux: open failed: Permission denied',
    );
  const takesLocks = config.isOn('global/use_lvmlockd') && !lvm.given.has('cache');
  if (takesLocks && !lockdProcess(lvm.machine)) {
    if (wasLockdKilled(lvm.machine))
      lvm.warn(`${LOCKD_SOCKET}: connect failed: Connection refused`, 'WARNING: lvmlockd connect failed.');
    else lvm.warn('WARNING: lvmlockd process is not running.');
  }
  const hangs = () =>
    (takesLocks && isSuspended(lvm.machine, lockdProcess(lvm.machine)?.pid ?? 0)) ||
    (takesLocks && lvmLockspaces(lvm.machine).some((space) => isStopped(lvm.machine, space))) ||
    lvm
      .scan()
      .devices.some(({ device, excluded }) => !excluded && ioFailure(at(process, device), 'read') === 'blocked');
  await process.sleep(SCAN_MS);
  while (hangs()) {
    process.noteBlocked(RETRY_MS, 'S');
    await process.sleep(RETRY_MS);
  }
  reportFindings(lvm);
}

/** vgchange and lvchange are missing, since they also activate volumes. */
const WRITES_METADATA =
  /^pvchange$|(create|remove|extend|reduce|resize|rename|move|convert|restore|import|export|clone)$/;

export async function runCommand(
  process: Process,
  name: string,
  command: Command,
  words: readonly string[],
): Promise<number> {
  for (const variable of ['LVM_SYSTEM_DIR', 'LVM_VG_NAME', 'LVM_COMMAND_PROFILE'])
    if (entryOf(process.env, variable) && entryOf(process.env, variable) !== '/etc/lvm')
      await process.stderr.write(`${name}: warning: ${notSimulated(`the variable ${variable}`)}\n`);
  const given = await readArguments(process, name, command, words);
  if (typeof given === 'number') return given;
  let lvm: Session | undefined;
  const end = async (status: number, text = '') => {
    await lvm?.flush();
    if (text !== '') await process.stderr.write(text);
    return status;
  };
  try {
    const configOf = (machine: Machine) => new Config(machine, overrides(given), namedDevices(given));
    const config = configOf(process.machine);
    const problems = config.isOn('config/checks') ? settingProblems(config.given) : [];
    for (const line of [...problems.map((problem) => `  ${problem}`), ...config.warnings])
      await process.stderr.write(`${line}\n`);
    if (problems.length > 0 && config.isOn('config/abort_on_errors'))
      throw new ConfigError('  LVM_ configuration invalid.');
    for (const path of unsimulatedAmong(LVM_SETTINGS, realSettings(config.given)))
      process.transact((world) => noticeNotSimulated(world, process.machineName, `${path} in lvm.conf`));
    lvm = new Session(process, name, given, config);
    if (config.isOn('global/metadata_read_only') && WRITES_METADATA.test(name))
      throw new LvmError(
        `${[name, ...words].join(' ')}: Command not permitted while global/metadata_read_only is set.`,
      );
    if (lvm.isTest) lvm.warn('TEST MODE: Metadata will NOT be updated and volumes will not be (de)activated.');
    if (!command.offline) {
      await reachDisks(lvm);
      warnOfMultipath(lvm);
    }
    for (const attempt of activationAttempts(lvm, configOf)) process.announce(attempt);
    await command.run(lvm);
    return await end(lvm.status);
  } catch (error) {
    if (error instanceof LvmError) return end(FAILED, indented(error.lines));
    if (error instanceof ConfigError)
      return end(error instanceof FilterError ? FAILED : NOT_STARTED, `${error.message}\n`);
    if (error instanceof FileError) return end(FAILED, `  ${error.path}: open failed: ${errorText[error.code]}\n`);
    if (!(error instanceof UsageError)) throw error;
    return end(INVALID, indented([...error.message.split('\n'), `Run \`${name} --help' for more information.`]));
  }
}
