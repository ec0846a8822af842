import { systemdSpan } from '../../../machine/duration';
import { pathFrom, readFileIfThere } from '../../../machine/files';
import { machineZone } from '../../../machine/localtime';
import { readQuantity } from '../../../machine/quantity';
import { parseCalendar } from '../../../machine/systemd/calendar';
import { execCommands } from '../../../machine/systemd/commandline';
import { badSettingError, ignoredLines } from '../../../machine/systemd/verify';
import { mangleUnitName, UnitDefinition, unitType } from '../../../machine/unitfile';
import { dropInPaths, findUnitFile, unitPaths } from '../../../machine/unitload';
import { formatSpan } from '../../kit/duration';
import { exitWith, failWith } from '../../kit/errors';
import { labels } from '../../kit/labels';
import { harmless, optionList } from '../../kit/options';
import { program } from '../../kit/program';
import { verbLines, verbTable } from '../../kit/verbs';
import { formatDate } from '../coreutils/dates';
import { type RunVerb, readVerb } from './call';
import { left, timestamp, unixTime } from './format';

const STYLE = { width: 15, align: 'right', between: ': ' } as const;

const time: RunVerb = async ({ process }) => {
  const { machine } = process;
  const kernel = machine.bootMs;
  const target = machine.units['multi-user.target'];
  if (target?.activeSince === undefined || target.activeSince === null)
    return failWith(
      process,
      "Bootup is not yet finished (org.freedesktop.systemd1.Manager.FinishTimestampMonotonic=0).\nPlease try again later.\nHint: Use 'systemctl list-jobs' to see active jobs",
    );
  const user = target.activeSince - machine.bootedAt - kernel;
  await process.stdout.write(
    `Startup finished in ${formatSpan(kernel)} (kernel) + ${formatSpan(user)} (userspace) = ${formatSpan(kernel + user)} \n` +
      `multi-user.target reached after ${formatSpan(user)} in userspace.\n`,
  );
  return 0;
};

const blame: RunVerb = async ({ process }) => {
  const spans = Object.entries(process.machine.units)
    .filter(([unit]) => unitType(unit) === 'service')
    .map(([unit, state]) => ({ unit, took: (state.activeSince ?? 0) - (state.starts.at(-1) ?? 0) }))
    .filter(({ took }) => took > 0)
    .sort((a, b) => b.took - a.took);
  const width = Math.max(0, ...spans.map(({ took }) => formatSpan(took).length));
  await process.stdout.write(spans.map(({ unit, took }) => `${formatSpan(took).padStart(width)} ${unit}\n`).join(''));
  return 0;
};

const calendar: RunVerb = async ({ process, operands, options }) => {
  const zone = machineZone(process.machine);
  let status = 0;
  for (const [at, text] of operands.entries()) {
    const spec = parseCalendar(text);
    if (!spec) {
      await process.stderr.write(`Failed to parse calendar specification '${text}': Invalid argument\n`);
      if (readQuantity(text, systemdSpan) !== undefined) {
        await process.stderr.write(
          `Hint: this expression is a valid timespan. Use 'systemd-analyze timespan "${text}"' instead?\n`,
        );
      }
      status = 1;
      continue;
    }
    const normal = spec.normalized;
    const now = unixTime(process, process.world.now);
    const rows: [string, string | undefined][] = [
      ['Original form', normal === text ? undefined : text],
      ['Normalized form', normal],
    ];
    let next = spec.nextAfter(now, zone);
    const times = Number(options.value('iterations') ?? 1);
    for (let turn = 1; turn <= times; turn++) {
      rows.push([
        turn === 1 ? 'Next elapse' : `Iteration #${turn}`,
        next === null ? 'never' : timestamp(process, next),
      ]);
      if (next === null) break;
      const universal = formatDate({ machine: process.machine, env: { TZ: 'UTC' } }, next, '%a %Y-%m-%d %H:%M:%S UTC');
      rows.push(['(in UTC)', universal === timestamp(process, next) ? undefined : universal]);
      rows.push(['From now', left(next - now)]);
      next = spec.nextAfter(next, zone);
    }
    await process.stdout.write(`${at > 0 ? '\n' : ''}${labels(rows, STYLE)}`);
  }
  return status;
};

const timespan: RunVerb = async ({ process, operands }) => {
  let status = 0;
  for (const [at, text] of operands.entries()) {
    const span = readQuantity(text, systemdSpan);
    if (span === undefined) {
      await process.stderr.write(`Failed to parse time span '${text}': Invalid argument\n`);
      status = 1;
      continue;
    }
    const rows: [string, string][] = [
      ['Original', text],
      ['μs', String(Math.round(span * 1000))],
      ['Human', formatSpan(span)],
    ];
    await process.stdout.write(`${at > 0 ? '\n' : ''}${labels(rows, { ...STYLE, width: 8 })}`);
  }
  return status;
};

/** Reads unit files as systemd does and says what it would complain of. */
const verify: RunVerb = async ({ process, operands }) => {
  const { machine } = process;
  let status = 0;
  const say = async (text: string, fatal = false) => {
    if (fatal) status = 1;
    await process.stderr.write(`${text}\n`);
  };
  for (const operand of operands) {
    const path = pathFrom(process.cwd, operand);
    const unit = mangleUnitName(path.slice(path.lastIndexOf('/') + 1));
    const found = findUnitFile(machine, unit);
    const byName = !operand.includes('/') && found.kind === 'file' ? found.path : path;
    const text = readFileIfThere(machine, byName);
    if (text === undefined) {
      await say(`Failed to prepare filename ${operand}: No such file or directory`, true);
      continue;
    }
    const files = [byName, ...dropInPaths(machine, unit)];
    const texts = files.map((file) => readFileIfThere(machine, file) ?? '');
    for (const [at, file] of files.entries()) {
      for (const problem of ignoredLines(texts[at] ?? '')) await say(`${file}:${problem}`);
    }
    const definition = new UnitDefinition(texts);
    const refused = badSettingError(unit, definition);
    if (refused !== null) {
      await say(`${unit}: ${refused}`);
      await say(`Unit ${unit} has a bad unit file setting.`, true);
      continue;
    }
    for (const setting of ['ExecStartPre', 'ExecStart', 'ExecStartPost', 'ExecReload', 'ExecStop', 'ExecStopPost']) {
      for (const { argv, path: program } of execCommands(machine, unit, definition, setting)) {
        if (program === null)
          await say(`${unit}: Command ${argv[0]} is not executable: No such file or directory`, true);
      }
    }
    const documentation = definition.words('Unit', 'Documentation');
    for (const page of documentation.filter((word) => !/^(man|https?|file|info):/.test(word))) {
      await say(`${byName}: Invalid URL, ignoring: ${page}`);
    }
  }
  return status;
};

const paths: RunVerb = ({ process }) => exitWith(process, unitPaths(process.machine).join('\n').concat('\n'));

export const analyzeVerbs = verbTable<RunVerb>({
  'time  Show how long the boot took': time,
  'blame  Show how long each service took to start': blame,
  'unit-paths  Show where unit files are looked for': paths,
  'verify FILE...  Look for mistakes in unit files': verify,
  'calendar SPEC...  Explain calendar expressions': calendar,
  'timespan SPAN...  Explain time spans': timespan,
});

const options = optionList('-h, --help', '--version', harmless('--no-pager', '-q, --quiet'), '--iterations=VALUE');

const USAGE = `systemd-analyze [OPTIONS...] COMMAND ...

Finds mistakes in units, and shows how systemd reads a time or a schedule.

Commands:
${verbLines(analyzeVerbs, 29)}`;

/** `systemd-analyze` */
export const systemdAnalyze = program(
  { options, answers: { version: 'systemd 252\n', help: USAGE } },
  async (process, given) => {
    const called = await readVerb(process, analyzeVerbs, given.operands);
    return typeof called === 'number' ? called : called.run({ ...called, process, options: given });
  },
);
