import { readFileIfThere, writeFile } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import { findDevice } from '../../../storage/devices';
import { refuse } from '../../kit/errors';
import { letters } from '../../kit/options';
import { program } from '../../kit/program';
import { CONFIG, Config, wwidOf } from './config';
import { drawn } from './draw';
import { dumpConfig } from './dump';
import { assemble, flush, isKnown, mapsOf, pathsOf, remember, WWIDS } from './maps';

const USAGE = `multipath-tools v0.8.7 (09/08, 2021)
Usage:
  multipath [-v level] [-r] [device]
  multipath [-v level] -f device
  multipath [-v level] -F
  multipath [-v level] -l|-ll [device]
  multipath [-v level] -a|-w device
  multipath [-v level] -c device
  multipath [-v level] -t|-T
  multipath -h
`;
const UNCONFIGURED = [
  `${CONFIG} does not exist, blacklisting all devices.`,
  'You can run "/sbin/mpathconf --enable" to create',
  `${CONFIG}. See man mpathconf(8) for more details`,
];

const stamped = ({ world, machine }: Process, text: string) =>
  `${((world.now - machine.bootedAt) / 1000).toFixed(6)} | ${text}`;

/** The disk that a word means: by its map, by one of its paths, or as it is. */
function wwidFor({ machine }: Process, word: string): string {
  const name = findDevice(machine, word)?.name ?? word;
  const path = pathsOf(machine).find((each) => each.name === name);
  return path
    ? wwidOf(path)
    : (mapsOf(machine).find((map) => map.name === name || map.mapping === name)?.backing.wwid ?? word);
}

/** `-a`, `-w` and `-c`: the list of disks that are known to have several paths. */
async function register(process: Process, action: string, word: string): Promise<number> {
  const wwid = wwidFor(process, word);
  const isListed = isKnown(process.machine, wwid);
  if (action === 'c') {
    await process.stdout.write(`DM_MULTIPATH_DEVICE_PATH="${Number(isListed)}"\n`);
    return Number(!isListed);
  }
  if (!/^\w+$/.test(wwid)) refuse(stamped(process, `${word}: failed to get wwid`));
  process.transact((world, machine) => {
    if (action === 'a' && !isListed) remember(world, machine, WWIDS, `/${wwid}/`);
    if (action === 'w' && isListed)
      writeFile(machine, WWIDS, (readFileIfThere(machine, WWIDS) ?? '').replace(`/${wwid}/`, `#${wwid}/`), {
        time: world.epoch + world.now,
      });
  });
  await process.stdout.write(
    `wwid '${wwid}' ${action === 'a' ? 'added' : isListed ? 'removed' : 'not in wwids file'}\n`,
  );
  return 0;
}

export const multipath = program(
  { options: letters('lfFrR:awchtTv:', { harmless: 'rR' }), usage: USAGE, answers: { h: USAGE } },
  async (process, given) => {
    if (process.credentials.uid !== 0) refuse('need to be root');
    const config = new Config(process.machine);
    for (const line of config.isMissing ? UNCONFIGURED : config.problems)
      await process.stderr.write(`${stamped(process, line)}\n`);
    if (config.hasFailed) return 1;
    if (given.has('t') || given.has('T')) return process.stdout.write(dumpConfig(process, config));
    const [word] = given.operands;
    const action = [...'awcf'].find((letter) => given.has(letter));
    if (action && word === undefined)
      refuse(stamped(process, `the -${action} option requires a ${action === 'f' ? 'map name to remove' : 'device'}`));
    if (action && action !== 'f') return register(process, action, word ?? '');
    const wanted = word && wwidFor(process, word);
    const maps = mapsOf(process.machine).filter(({ backing: { wwid } }) => wwid === (wanted ?? wwid));
    const level = Number(given.value('v') ?? 2);
    if (given.has('l') && level < 2)
      return process.stdout.write(level === 1 ? maps.map(({ mapping }) => `${mapping}\n`).join('') : '');
    if (given.has('l')) return process.stdout.write(drawn(process, maps, given.count('l') > 1));
    if (action || given.has('F')) {
      if (action && maps.length === 0) refuse(stamped(process, 'device not found'));
      const used = process.transact((world, machine) => maps.filter((map) => !flush(world, machine, map)));
      return used.length === 0
        ? 0
        : refuse(used.map(({ mapping }) => stamped(process, `${mapping}: map in use`)).join('\n'));
    }
    const paths = pathsOf(process.machine).filter((path) => !wanted || wwidOf(path) === wanted);
    const made = process.transact((world, machine) => assemble(world, machine, paths, !!wanted));
    for (const map of mapsOf(process.machine).filter(({ mapping = '' }) => level > 0 && made.includes(mapping)))
      await process.stdout.write(level === 1 ? `${map.mapping}\n` : `create: ${drawn(process, [map])}`);
    return 0;
  },
);
