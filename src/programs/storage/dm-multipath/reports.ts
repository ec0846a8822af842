/** What `multipathd show` prints. */
import type { Process } from '../../../shell/process';
import { failingAtPatternLimit } from '../../../text/regex/limit';
import type { BlockDevice } from '../../../world/storage';
import { mapTable, pathRows, pathTable } from './columns';
import { Config } from './config';
import { drawn } from './draw';
import { dumpConfig } from './dump';
import { mapsOf, pathsOf, UNIT } from './maps';

function status(process: Process): string {
  const checked = pathRows(process).map(({ checker }) => checker);
  const lines = Object.entries({ down: 'faulty', up: 'ready', pending: 'i/o pending' }).flatMap(([name, state]) => {
    const { length } = checked.filter((each) => each === state);
    return length > 0 ? `${name.padEnd(20)}${length}\n` : [];
  });
  return `path checker states:\n${lines.join('')}\npaths: ${checked.filter((each) => each !== 'undef').length}\nbusy: False\n`;
}

const topology = (process: Process) => drawn(process, mapsOf(process.machine));
const config = (process: Process) => dumpConfig(process, new Config(process.machine));

/** By the words after `show`. */
export const REPORTS = new Map<string, (process: Process) => string>(
  Object.entries({
    topology,
    'maps topology': topology,
    config,
    'config local': config,
    status,
    daemon: ({ machine }: Process) => `pid ${machine.units[UNIT]?.mainPid} idle\n`,
    paths: (process: Process) => pathTable(process, '%i %d %D %p %t %T %o'),
    maps: (process: Process) => mapTable(process, '%n %d %w'),
    'maps status': (process: Process) => mapTable(process, '%n %F %Q %N %t %r'),
    devices({ machine }: Process) {
      const settings = new Config(machine);
      const isBlacklisted = (path: BlockDevice) => failingAtPatternLimit(() => settings.isBlacklisted(path));
      const lines = pathsOf(machine).map(
        (path) =>
          `    ${path.name} devnode ${isBlacklisted(path) ? 'blacklisted, unmonitored' : 'whitelisted, monitored'}\n`,
      );
      return `available block devices:\n${lines.join('')}`;
    },
  }),
);
