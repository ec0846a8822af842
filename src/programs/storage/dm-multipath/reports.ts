/** What `multipathd show` prints. */
import type { Process } from '../../../shell/process';
import { table } from '../../kit/table';
import { filled } from '../../kit/table-styles';
import { Config } from './config';
import { drawn } from './draw';
import { type MapDevice, mapsOf, pathsOf, UNIT } from './maps';
import { deviceState, pathState } from './topology';

function pathRows({ world, machine }: Process): string[][] {
  return pathsOf(machine).map((device) => {
    const { mapper, checker, priority } = pathState({ world, machine, device });
    const map = mapsOf(machine).find(({ below }) => below.includes(device.name));
    const states = map
      ? [map.backing.suspended?.includes(device.name) ? 'failed' : mapper, checker]
      : ['undef', 'undef'];
    return [
      device.drive?.address ?? '',
      device.name,
      `${device.major}:${device.minor}`,
      `${priority}`,
      ...states,
      deviceState({ world, machine, device }),
    ];
  });
}

function statusRow({ mapping = '', below, readOnly, backing }: MapDevice): string[] {
  const { patience, queueingDisabled, failed } = backing;
  const queueing = queueingDisabled || patience === 0 ? 'off' : patience === null ? 'on' : `${patience / 1000} sec`;
  return [mapping, '-', queueing, `${below.length - failed.length}`, 'active', readOnly ? 'ro' : 'rw'];
}

function status(process: Process): string {
  const checked = pathRows(process).map(([, , , , , checker]) => checker);
  const lines = Object.entries({ down: 'faulty', up: 'ready', pending: 'i/o pending' }).flatMap(([name, state]) => {
    const { length } = checked.filter((each) => each === state);
    return length > 0 ? `${name.padEnd(20)}${length}\n` : [];
  });
  return `path checker states:\n${lines.join('')}\npaths: ${checked.filter((each) => each !== 'undef').length}\nbusy: False\n`;
}

const topology = (process: Process) => drawn(process, mapsOf(process.machine));
const config = ({ machine }: Process) => new Config(machine).dump();

/** By the words after `show`. */
export const REPORTS = new Map<string, (process: Process) => string>(
  Object.entries({
    topology,
    'maps topology': topology,
    config,
    'config local': config,
    status,
    daemon: ({ machine }: Process) => `pid ${machine.units[UNIT]?.mainPid} idle\n`,
    paths: (process: Process) =>
      table(filled, ['hcil', 'dev', 'dev_t', 'pri', 'dm_st', 'chk_st', 'dev_st'], pathRows(process)),
    maps: ({ machine }: Process) =>
      table(
        filled,
        ['name', 'sysfs', 'uuid'],
        mapsOf(machine).map(({ mapping = '', name, backing }) => [mapping, name, backing.wwid]),
      ),
    'maps status': ({ machine }: Process) =>
      table(filled, ['name', 'failback', 'queueing', 'paths', 'dm-st', 'write_prot'], mapsOf(machine).map(statusRow)),
    devices({ machine }: Process) {
      const settings = new Config(machine);
      const lines = pathsOf(machine).map(
        (path) =>
          `    ${path.name} devnode ${settings.isBlacklisted(path) ? 'blacklisted, unmonitored' : 'whitelisted, monitored'}\n`,
      );
      return `available block devices:\n${lines.join('')}`;
    },
  }),
);
