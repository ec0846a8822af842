import { cancelShutdown, powerOff, requestShutdown, reset, scheduleShutdown } from '../../../machine/power';
import type { Process, Program } from '../../../shell/process';
import { syncAll } from '../../../storage/cache';
import { failWith } from '../../kit/errors';
import { harmless, optionList, type ParsedArgs, unsimulated } from '../../kit/options';
import { programName, readCommandLine } from '../../kit/program';
import { formatDate } from '../coreutils/dates';
import { authorized, type Call } from './call';
import { unixTime } from './format';

type Kind = 'reboot' | 'poweroff' | 'halt';

/**
 * Begins a clean shutdown, or with `--force` a sudden one, which still syncs unless told not to. The caller lives on until
 * its processes are ended.
 */
function shutDown(process: Process, kind: Kind, force: number, syncs = true): void {
  process.transact((world, machine) => {
    if (force >= 2 && syncs) syncAll(world, machine);
    if (force < 2) requestShutdown(world, process.machineName, kind);
    else if (kind === 'reboot') reset(world, process.machineName);
    else powerOff(world, process.machineName);
  });
}

const powerVerb =
  (kind: Kind) =>
  async (call: Call): Promise<number> => {
    if (
      !(await authorized(
        call,
        { reboot: 'reboot system via logind', poweroff: 'power off system via logind', halt: 'halt system via logind' }[
          kind
        ],
      ))
    )
      return 1;
    shutDown(call.process, kind, call.options.given.filter(({ key }) => key === 'force').length);
    return 0;
  };

/** Verbs that end the system. */
export const powerVerbs = {
  'halt  Shut down and stop': powerVerb('halt'),
  'poweroff  Shut down and switch off': powerVerb('poweroff'),
  'reboot  Shut down and start again': powerVerb('reboot'),
};

const OPTIONS = optionList(
  '-H, --halt',
  '-P, -p, --poweroff',
  '-r, --reboot',
  'cancel: -c',
  '-f, --force',
  'pretend: -k, -w, --wtmp-only',
  '-n, --no-sync',
  '--help',
  harmless('-h', '-d, --no-wtmp', '-i', '--no-wall', '-t SECONDS'),
  unsimulated('--show'),
);

/** `reboot`, `poweroff`, `halt`, `shutdown`, `telinit`: the old names that lead to systemctl. */
export const shutdownProgram: Program = async (process) => {
  const name = programName(process);
  const operands = name === 'shutdown' ? ' [TIME] [WALL...]' : /init$/.test(name) ? ' COMMAND' : '';
  const given = await readCommandLine(process, {
    options: OPTIONS,
    answers: { help: `${name} [OPTIONS...]${operands}\n` },
  });
  if (typeof given === 'number') return given;
  if (process.credentials.uid !== 0)
    return failWith(
      process,
      `Failed to set wall message, ignoring: Interactive authentication required.\nFailed to ${name === 'poweroff' ? 'power off' : name === 'shutdown' ? 'schedule shutdown' : name} system via logind: Interactive authentication required.`,
    );
  // These only announce a shutdown, or ask about one.
  if (given.has('pretend') || given.unsimulated.length > 0) return 0;
  switch (name) {
    case 'reboot':
    case 'poweroff':
    case 'halt':
      shutDown(process, kindOf(given) ?? name, given.has('force') ? 2 : 0, !given.has('no-sync'));
      return 0;
    case 'init':
    case 'telinit':
      return changeLevel(process, given.operands[0] ?? '');
    default:
      return shutdown(process, given);
  }
};

const kindOf = ({ has }: ParsedArgs) => (['reboot', 'halt', 'poweroff'] as const).find(has);

async function changeLevel(process: Process, level: string): Promise<number> {
  if (level === '0') shutDown(process, 'poweroff', 0);
  else if (level === '6') shutDown(process, 'reboot', 0);
  else if (!/^[1-5sS]$/.test(level)) {
    return failWith(process, 'Need exactly one argument: init <runlevel>');
  }
  return 0;
}

/** `shutdown [-r|-h|-P|-c] [TIME]`. */
async function shutdown(process: Process, given: ParsedArgs): Promise<number> {
  const kind: Kind = kindOf(given) ?? 'poweroff';
  if (given.has('cancel')) {
    process.transact((world) => cancelShutdown(world, process.machineName));
    return 0;
  }
  const when = given.operands[0] ?? '+1';
  const minutes = when === 'now' ? 0 : /^\+?\d+$/.test(when) ? Number(when.replace('+', '')) : null;
  if (minutes === null) return failWith(process, `Failed to parse time specification: ${when}`);
  if (minutes > 0) {
    const at = formatDate(process, unixTime(process, process.world.now + minutes * 60_000), '%a %Y-%m-%d %H:%M:%S %Z');
    await process.stderr.write(`Shutdown scheduled for ${at}, use 'shutdown -c' to cancel.\n`);
    process.transact((world, machine) => {
      scheduleShutdown(world, machine.name, kind, minutes * 60_000);
    });
    return 0;
  }
  shutDown(process, kind, 0);
  return 0;
}
