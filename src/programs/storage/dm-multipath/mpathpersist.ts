import { entryOf } from '../../../kernel/records';
import { normalizePath } from '../../../machine/files';
import { isActive } from '../../../machine/units';
import { unitAt } from '../../../servers/iscsid/driver';
import { type ReserveOut, reserveOut } from '../../../servers/lio/reservations';
import type { Process } from '../../../shell/process';
import { findDevice } from '../../../storage/devices';
import type { Place } from '../../../storage/io';
import { refuse } from '../../kit/errors';
import { optionsIn, type ParsedArgs } from '../../kit/options';
import { program } from '../../kit/program';
import { openDrive } from '../scsi/drive';
import { REPORTS } from '../scsi/reports';
import { type StoredKey, storedKey, storeKey } from './key-file';
import { type MapDevice, mapsOf, pathsOf, UNIT } from './maps';
import { allowsKeys, configuredKey, digitsOf } from './reservation-key';

const USAGE = `Usage: mpathpersist [OPTIONS] [DEVICE]
  to ask:
    -i, --in
    -k, --read-keys
    -r, --read-reservation
    -s, --read-full-status
    -c, --report-capabilities
  to change:
    -o, --out
    -G, --register
    -I, --register-ignore
    -R, --reserve
    -L, --release
    -C, --clear
    -P, --preempt
    -A, --preempt-abort
    -K, --param-rk=RK
    -S, --param-sark=SARK
    -T, --prout-type=TYPE
    -Z, --param-aptpl
  both:
    -d, --device=DEVICE
    -h, --help
`;
const CHANGES = ['register', 'register-ignore', 'reserve', 'release', 'clear', 'preempt', 'preempt-abort'] as const;
const SYNTAX_ERROR = 1;
const CONFLICT = 9;
const FILE_ERROR = 13;
const OTHER_FAILURE = 15;

function requestOf(given: ParsedArgs, action: ReserveOut['action']): ReserveOut {
  const digits = (option: string) => digitsOf(given.value(option) ?? '0') ?? refuse(`bad argument to '--${option}'`);
  const type = Number.parseInt(digits('prout-type'), 16);
  return {
    action,
    key: digits('param-rk'),
    actionKey: digits('param-sark'),
    type,
    persistent: given.has('param-aptpl'),
  };
}

/** A key from the file can be replaced by `--register-ignore`, unlike one from multipath.conf. */
function checkKey({ machine }: Process, map: MapDevice, { action, key, actionKey }: ReserveOut): void {
  const setting = configuredKey(machine, map);
  const stored = setting === 'file' && action !== 'register-ignore' ? storedKey(machine, map) : undefined;
  const configured = stored?.digits ?? setting;

  if (!allowsKeys(configured, [key, actionKey]))
    refuse(
      `${map.mapping}: configured reservation key doesn't match: 0x${configured}\nPR out: command failed`,
      SYNTAX_ERROR,
    );
}

/** It is multipathd that writes the file of keys. */
function tellDaemon(process: Process, map: MapDevice, key?: StoredKey): void {
  const isStored =
    isActive(process.machine, UNIT) && process.transact((world, machine) => storeKey(world, machine, map, key));
  if (!isStored && key)
    refuse(`${map.mapping}: failed to set prkey for multipathd.\nPR out: command failed`, FILE_ERROR);
}

/** Registrations go down every path. Anything else needs only one path that the target accepts it from. */
function change(process: Process, map: MapDevice, request: ReserveOut): void {
  const paths = pathsOf(process.machine).filter(({ name }) => map.below.includes(name));
  const registers = request.action.startsWith('register');
  const unregisters = registers && request.actionKey === '0';
  const isInFile = configuredKey(process.machine, map) === 'file';

  if (!unregisters) checkKey(process, map, request);
  if (isInFile && registers && !unregisters)
    tellDaemon(process, map, { digits: request.actionKey, isPersistent: request.persistent === true });

  const answers = process.transact((world, machine) => {
    const senses = [];
    for (const device of paths) {
      const unit = unitAt({ world, machine, device } as Place<'iscsi'>);
      if (typeof unit === 'string') continue;
      senses.push(reserveOut(unit, unit.session, request));
      // Only the path that holds a reservation can release it; the others are told that all is well.
      if (!registers && request.action !== 'release' && !senses.at(-1)) break;
    }
    return senses;
  });
  if (answers.every(Boolean)) refuse('PR out: command failed', answers.includes('conflict') ? CONFLICT : OTHER_FAILURE);

  if (isInFile && (unregisters || request.action === 'clear')) tellDaemon(process, map);
}

/** sg_persist for a multipath device. */
export const mpathpersist = program(
  { options: optionsIn(USAGE), usage: USAGE, answers: { help: USAGE } },
  async (process, given) => {
    if (process.credentials.uid !== 0) refuse('need to be root');
    if (given.has('in') === given.has('out')) refuse(`choose either '--in' or '--out' \n${USAGE.trimEnd()}`);
    const [path = refuse(`No device name given \n${USAGE.trimEnd()}`)] = [...given.values('device'), ...given.operands];
    const failed = `PR ${given.has('in') ? 'IN' : 'out'}: command failed`;
    const opened = await openDrive(
      process,
      path,
      (reason) => `mpathpersist: error opening file (rw) ${path}: ${reason}`,
    );
    const name = findDevice(process.machine, normalizePath(path, process.cwd))?.name;
    const map = mapsOf(process.machine).find((each) => each.name === name);
    if (!map || !opened?.unit) refuse(`${path}: not a multipath device.\n${failed}`, OTHER_FAILURE);
    if (given.has('out')) {
      const [action, ...more] = CHANGES.filter((each) => given.has(each));
      if (!action || more.length > 0)
        refuse(' For Persistent Reserve Out only one appropriate\n service action must be chosen ');
      return change(process, map, requestOf(given, action));
    }
    const report = entryOf(REPORTS, Object.keys(REPORTS).find((each) => given.has(each)) ?? '');
    if (!report) refuse(' No service action given for Persistent Reserve IN');
    return process.stdout.write(`${report(opened.unit.backstore.reservations).join('\n')}\n`);
  },
);
