import { isActive } from '../../../machine/units';
import type { Process } from '../../../shell/process';
import { refuse, tool } from '../../kit/errors';
import { letters } from '../../kit/options';
import { table } from '../../kit/table';
import { filled } from '../../kit/table-styles';
import { drawn } from './draw';
import { mapsOf, pathsOf, reconfigure, UNIT } from './maps';
import { pathState } from './topology';

const REPORTS: Readonly<Record<string, (process: Process) => string>> = {
  topology: (process) => drawn(process, mapsOf(process.machine)),
  maps: ({ machine }) =>
    table(
      filled,
      ['name', 'sysfs', 'uuid'],
      mapsOf(machine).map(({ mapping = '', name, backing }) => [mapping, name, backing.wwid]),
    ),
  paths({ world, machine }) {
    const rows = pathsOf(machine).map((device) => {
      const { mapper, checker, priority } = pathState({ world, machine, device });
      const states = mapsOf(machine).some(({ below }) => below.includes(device.name))
        ? [mapper, checker]
        : ['undef', 'undef'];
      return [
        device.drive?.address ?? '',
        device.name,
        `${device.major}:${device.minor}`,
        `${priority}`,
        ...states,
        'running',
      ];
    });
    return table(filled, ['hcil', 'dev', 'dev_t', 'pri', 'dm_st', 'chk_st', 'dev_st'], rows);
  },
};

/** Gives the running daemon one command. */
export const multipathd = tool({ options: letters('k::') }, async (process, given) => {
  if (process.credentials.uid !== 0) refuse('need to be root');
  if (!isActive(process.machine, UNIT)) refuse('ERROR: failed to connect to multipathd');
  const [verb = '', noun = '', name] = given.value('k')?.split(' ') ?? given.operands;
  const report = /^(show|list)$/.test(verb) && !name && Object.hasOwn(REPORTS, noun) && REPORTS[noun];
  if (report) return process.stdout.write(report(process));
  const resizes =
    verb === 'resize' && noun === 'map' && mapsOf(process.machine).some(({ mapping }) => mapping === name);
  if (verb !== 'reconfigure' && !resizes)
    refuse(
      'fail\nCLI commands reference:\n list|show paths\n list|show maps\n list|show topology\n resize map $map\n reconfigure',
    );
  process.transact(reconfigure);
  return process.stdout.write('ok\n');
});
