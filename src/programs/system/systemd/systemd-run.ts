import { randomHex } from '../../../kernel/random';
import { entryOf } from '../../../kernel/records';
import { lookup, makeDirectory, writeFile } from '../../../machine/files';
import { noticeNotSimulated } from '../../../machine/support-notice';
import { unknownKeyWarning } from '../../../machine/systemd/directives';
import { forgetUnit } from '../../../machine/systemd/forget';
import { unsimulatedUnitSettings } from '../../../machine/systemd/setting-support';
import { ensureState, setActive } from '../../../machine/systemd/state';
import { mangleUnitName, UnitDefinition } from '../../../machine/unitfile';
import { TRANSIENT_PATH } from '../../../machine/unitload';
import { isManaged, requestJob } from '../../../machine/units';
import type { Process } from '../../../shell/process';
import { formatSpan } from '../../kit/duration';
import { failWith } from '../../kit/errors';
import { harmless, optionList, type ParsedArgs, unsimulated } from '../../kit/options';
import { program } from '../../kit/program';
import { reportMissing } from '../shell/run';
import { finish, refusal } from './jobs';

const options = optionList(
  '-h, --help',
  '--version',
  unsimulated('--user'),
  harmless('--system'),
  '--scope  Run the command here, in a scope unit',
  '-u, --unit=UNIT  Name of the unit',
  '-p, --property=NAME=VALUE  Set a property of the unit',
  '--description=TEXT  Description of the unit',
  '--slice=SLICE',
  "--no-block  Don't wait until the unit has started",
  '-r, --remain-after-exit  Leave the service around until it is stopped',
  '--wait  Wait until the service has stopped',
  '--service-type=TYPE',
  '--uid=USER  Run as a user',
  '--gid=GROUP',
  '--nice=NICE',
  '--working-directory=PATH',
  '-d, --same-dir  Run in the present directory',
  '-E, --setenv=NAME[=VALUE]  Set an environment variable',
  '-t, --pty  Run on this terminal',
  '-P, --pipe  Pass on standard input, output and error',
  '-q, --quiet',
  '-G, --collect  Forget the unit even if it failed',
  '-S, --shell  Run a shell here',
  '--on-active=SECONDS  Run after a delay',
  '--on-boot=SECONDS',
  '--on-startup=SECONDS',
  '--on-unit-active=SECONDS  Run again and again',
  '--on-unit-inactive=SECONDS',
  '--on-calendar=SPEC  Run at times of the calendar',
  '--timer-property=NAME=VALUE',
  '--no-ask-password',
);

const TIMES = {
  'on-active': 'OnActiveSec',
  'on-boot': 'OnBootSec',
  'on-startup': 'OnStartupSec',
  'on-unit-active': 'OnUnitActiveSec',
  'on-unit-inactive': 'OnUnitInactiveSec',
  'on-calendar': 'OnCalendar',
} as const;

const HEAD = '# This is a transient unit file, created programmatically via the systemd API. Do not edit.\n';

const quoted = (word: string) => `"${word.replace(/["\\]/g, '\\$&').replace(/\$/g, '$$$$').replace(/%/g, '%%')}"`;

/** Lines for a section of the transient unit, or the assignment that systemd doesn't know. */
function sectionsOf(assignments: readonly string[]): { Unit: string[]; Service: string[] } | { unknown: string } {
  const sections = { Unit: [] as string[], Service: [] as string[] };
  for (const assignment of assignments) {
    const name = assignment.split('=')[0] ?? '';
    const section = (['Unit', 'Service'] as const).find((candidate) => unknownKeyWarning(candidate, name) === null);
    if (!section || !assignment.includes('=')) return { unknown: assignment };
    sections[section].push(assignment);
  }
  return sections;
}

/** What the options ask for, as settings of a service. */
function settingsOf(process: Process, given: ParsedArgs): string[] {
  const value = (key: string, name: string) => {
    const text = given.value(key);
    return text === undefined ? [] : [`${name}=${text}`];
  };
  return [
    ...value('service-type', 'Type'),
    ...value('uid', 'User'),
    ...value('gid', 'Group'),
    ...value('nice', 'Nice'),
    ...value('slice', 'Slice'),
    ...value('working-directory', 'WorkingDirectory'),
    ...(given.has('same-dir') ? [`WorkingDirectory=${process.cwd}`] : []),
    ...(given.has('remain-after-exit') ? ['RemainAfterExit=yes'] : []),
    ...(given.has('collect') ? ['CollectMode=inactive-or-failed'] : []),
    ...given
      .values('setenv')
      .map(
        (word) => `Environment=${quoted(word.includes('=') ? word : `${word}=${entryOf(process.env, word) ?? ''}`)}`,
      ),
    ...given.values('property'),
  ];
}

function write(process: Process, unit: string, text: string): void {
  process.transact((world, machine) => {
    const time = world.epoch + world.now;
    makeDirectory(machine, TRANSIENT_PATH, { time, parents: true });
    writeFile(machine, `${TRANSIENT_PATH}/${unit}`, HEAD + text, { time });
    for (const { name } of unsimulatedUnitSettings(new UnitDefinition([text])))
      noticeNotSimulated(world, machine.name, `${name} in ${unit}`);
  });
}

/** The path of a program as systemd-run looks for it. */
function findExecutable(process: Process, name: string): string | null {
  const places = name.includes('/') ? [name] : (process.env.PATH ?? '').split(':').map((folder) => `${folder}/${name}`);
  const path = places.find((place) => {
    const inode = lookup(process.machine, place);
    return inode?.kind === 'file' && (inode.mode & 0o111) !== 0;
  });
  return path ?? null;
}

const timed = (given: ParsedArgs) => Object.keys(TIMES).some((key) => given.has(key));

const USAGE = `systemd-run [OPTIONS...] COMMAND [ARGUMENTS...]

Makes a service of a command, now or on a timer, without your writing a unit file.

${options
  .filter(({ help }) => help !== undefined)
  .map(({ key, help }) => `  --${key.padEnd(22)} ${help}\n`)
  .join('')}`;

/** `systemd-run` */
export const systemdRun = program(
  {
    options,
    order: 'first',
    answers: { version: 'systemd 252\n', help: USAGE },
  },
  async (process, given) => {
    const say = (text: string) => (given.has('quiet') ? Promise.resolve() : process.stderr.write(`${text}\n`));
    const fail = (text: string) => failWith(process, text);
    const words = given.has('shell') ? [process.env.SHELL ?? '/bin/sh'] : [...given.operands];
    const unitOnly = given.has('unit') && timed(given);
    if (words.length === 0 && !unitOnly) return fail('Command line to execute required.');
    if (!isManaged(process.machine)) return fail('Failed to connect to bus: No such file or directory');
    if (process.credentials.uid !== 0) {
      return fail('Failed to start transient service unit: Interactive authentication required.');
    }
    const program = words.length === 0 ? null : findExecutable(process, words[0] ?? '');
    if (words.length > 0 && program === null) {
      await reportMissing(
        process,
        words[0] ?? '',
        `Failed to find executable ${words[0]}: No such file or directory`,
        '',
      );
      return 1;
    }
    const attached = given.has('pty') || given.has('pipe') || given.has('shell');
    const name = process.transact((world) =>
      attached || given.has('wait') ? `run-u${process.pid}` : `run-r${randomHex(world, 32)}`,
    );
    const stem = given.value('unit') ?? name;
    if (given.has('scope')) return runScope(process, given, words, stem);
    const service = mangleUnitName(stem.replace(/\.timer$/, '.service'));
    const command = [program ?? '', ...words.slice(1)];
    const description = given.value('description') ?? [program, ...words.slice(1)].join(' ');
    const sections = sectionsOf(settingsOf(process, given));
    if ('unknown' in sections) return fail(`Unknown assignment: ${sections.unknown}`);
    if (
      entryOf(process.machine.units, service)?.active === 'active' ||
      lookup(process.machine, `${TRANSIENT_PATH}/${service}`)
    ) {
      return fail(`Failed to start transient service unit: Unit ${service} was already loaded or has a fragment file.`);
    }
    const lines = (parts: readonly string[]) => parts.map((part) => `${part}\n`).join('');
    if (words.length > 0) {
      write(
        process,
        service,
        `[Unit]\nDescription=${description.replace(/%/g, '%%')}\n${lines(sections.Unit)}\n[Service]\n${lines(sections.Service)}` +
          `ExecStart=\nExecStart=${command.map(quoted).join(' ')}\n`,
      );
    }
    if (timed(given)) {
      const timer = service.replace(/\.service$/, '.timer');
      const moments = (Object.keys(TIMES) as (keyof typeof TIMES)[]).flatMap((key) =>
        given.values(key).map((value) => `${TIMES[key]}=${/^\d+$/.test(value) ? `${value}s` : value}`),
      );
      write(
        process,
        timer,
        `[Unit]\nDescription=${description.replace(/%/g, '%%')}\n\n[Timer]\n${lines([...moments, ...given.values('timer-property')])}RemainAfterElapse=no\n`,
      );
      const status = await start(process, timer, given);
      if (status !== 0) return status;
      await say(`Running timer as unit: ${timer}`);
      if (words.length > 0) await say(`Will run service as unit: ${service}`);
      return 0;
    }
    if (attached) return runHere(process, given, command, service);
    const status = await start(process, service, given);
    if (status !== 0) return status;
    await say(`Running as unit: ${service}`);
    return given.has('wait') ? waitForEnd(process, service, say) : 0;
  },
);

async function start(process: Process, unit: string, given: ParsedArgs): Promise<number> {
  const answer = process.transact((world) => requestJob(world, process.machineName, unit, 'start'));
  if (answer.kind === 'error')
    return failWith(process, `Failed to start transient service unit: ${refusal(answer.error, 'start').text}`);
  return answer.kind === 'job' && !given.has('no-block') ? finish(process, [{ unit, job: answer.id }]) : 0;
}

/** `--wait`: tells how the service ended, and ends as its main process did. */
async function waitForEnd(process: Process, unit: string, say: (text: string) => Promise<void>): Promise<number> {
  const begun = process.world.now;
  type End = { result: string; code: string; status: number | string };
  let seen: End | null = null;
  await process.until((world) => {
    const state = entryOf(world.machines[process.machineName]?.units, unit);
    const main = state?.commands.findLast((command) => command.setting === 'ExecStart');
    if (state && main?.code) seen = { result: state.result, code: main.code, status: main.status };
    return !state || state.active === 'inactive' || state.active === 'failed' ? true : undefined;
  });
  const { result, code, status }: End = seen ?? { result: 'success', code: 'exited', status: 0 };
  await say(`Finished with result: ${result}`);
  await say(`Main processes terminated with: code=${code}/status=${status}`);
  await say(`Service runtime: ${formatSpan(process.world.now - begun)}`);
  await say(`CPU time consumed: ${formatSpan(Math.min(20, process.world.now - begun))}`);
  return typeof status === 'number' ? status : 1;
}

/** Runs a command as a child of this process, whose control group is a unit meanwhile. */
async function runWithin(process: Process, unit: string, argv: readonly string[]): Promise<number> {
  process.transact((world, machine) => {
    ensureState(world, machine, unit);
    setActive(world, machine, unit, 'active', 'running');
    const record = machine.processes[process.pid];
    if (record) record.unit = unit;
  });
  const status = await process.run(argv);
  process.transact((world, machine) => {
    const record = machine.processes[process.pid];
    if (record) record.unit = null;
    setActive(world, machine, unit, 'inactive', 'dead');
    forgetUnit(world, machine, unit);
  });
  return status;
}

async function runScope(process: Process, given: ParsedArgs, words: readonly string[], stem: string): Promise<number> {
  const unit = stem.endsWith('.scope') ? stem : `${stem}.scope`;
  write(process, unit, `[Unit]\nDescription=${given.value('description') ?? words.join(' ')}\n\n[Scope]\n`);
  if (!given.has('quiet')) await process.stderr.write(`Running scope as unit: ${unit}\n`);
  return runWithin(process, unit, words);
}

async function runHere(process: Process, given: ParsedArgs, argv: readonly string[], unit: string): Promise<number> {
  if (!given.has('quiet')) {
    await process.stderr.write(`Running as unit: ${unit}\n`);
    if (!given.has('pipe')) await process.stderr.write('Press ^] three times within 1s to disconnect TTY.\n');
  }
  return runWithin(process, unit, argv);
}
