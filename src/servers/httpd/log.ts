import { suppress } from '../../kernel/expected-errors';
import { FileError, lookup, parentPath, readFileIfThere, volumeAt } from '../../machine/files';
import { strftimeExtended } from '../../machine/strftime';
import { writeOrDrop } from '../../storage/full-disk';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { HttpdConfig } from './config';

/** A log is cut to its newer half beyond this length, so that a monitored server's world doesn't grow for ever. */
const LOG_LIMIT = 64_000;

const NO_FILE = /^(\||syslog|\/dev\/)/;

const logsOf = ({ host, virtual }: HttpdConfig) =>
  [host, ...virtual].flatMap(({ errorLog, customLogs }) => [errorLog, ...customLogs.map(([path]) => path)]);

/** The error and access logs of all hosts. */
export function logFiles(config: HttpdConfig): string[] {
  return logsOf(config)
    .filter((path) => !NO_FILE.test(path))
    .map((path) => underRoot(config, path));
}

/** Path of a file that a configuration names. */
export function underRoot(config: Pick<HttpdConfig, 'root'>, path: string): string {
  return path.startsWith('/') ? path : `${config.root}/${path}`;
}

/** A program or syslog keeps its name. */
export const logPath = (config: HttpdConfig, log: string): string => (NO_FILE.test(log) ? log : underRoot(config, log));

/** Appends a line to a log; one that can't be written is lost. */
export function appendLog(world: World, machine: Machine, path: string, line: string): void {
  // On a volume, the write itself matters: it may reach a disk that another node has too.
  if (NO_FILE.test(path) || (world.discardsLogs && !volumeAt(machine, parentPath(path)))) return;
  const time = world.epoch + world.now;
  const before = readFileIfThere(machine, path) ?? '';
  suppress(FileError, () => {
    if (before.length > LOG_LIMIT) {
      const kept = before.slice(before.indexOf('\n', before.length - LOG_LIMIT / 2) + 1);
      writeOrDrop(machine, path, `${kept}${line}\n`, { time });
    } else writeOrDrop(machine, path, `${line}\n`, { time, append: true });
  });
}

/** A line of the error log: `[Mon May 08 09:00:00.000000 2023] [core:notice] [pid 1:tid 1] text`. */
export function errorLog(
  world: World,
  machine: Machine,
  config: HttpdConfig,
  pid: number,
  module: string,
  text: string,
): void {
  const stamp = strftimeExtended('%a %b %d %T.%6N %Y', world.epoch + world.now);
  appendLog(
    world,
    machine,
    logPath(config, config.host.errorLog),
    `[${stamp}] [${module}] [pid ${pid}:tid ${pid}] ${text}`,
  );
}

/** What the server prints if it can't open a log: its directory or its program is missing. It doesn't start then. */
export function logProblem(machine: Machine, config: HttpdConfig): string | undefined {
  const failure = (text: string, verdict: string) => `(2)No such file or directory: ${text}\n${verdict}\n`;
  for (const log of logsOf(config)) {
    const isMain = log === config.host.errorLog;
    const program = /^\|+\$? *(\S+)/.exec(log)?.[1];
    if (program?.startsWith('/') && !lookup(machine, program)) {
      const text = isMain ? "AH00089: Couldn't start ErrorLog process" : 'AH00104: unable to start piped log program';
      return failure(`${text} '${log.replace(/^\|+/, '')}'${isMain ? '.' : ''}`, 'AH00015: Unable to open logs');
    }

    const path = underRoot(config, log);
    const directory = parentPath(path);
    if (NO_FILE.test(log) || lookup(machine, directory)?.kind === 'directory') continue;
    const [code, which] = isMain ? ['AH02291', 'main error log'] : ['AH02297', `log file '${path}'`];
    return failure(
      `${code}: Cannot access directory '${directory}/' for ${which}`,
      'AH00014: Configuration check failed',
    );
  }
  return undefined;
}
