/** The device mapper as the kernel has it, whatever LVM's metadata says. */

import type { Process } from '../../../shell/process';
import { blockDevices, deviceNamed, devicesOn, findDevice, isInUse } from '../../../storage/devices';
import { type Place, placeOf, readContent } from '../../../storage/io';
import { UUID_LINK } from '../../../storage/lvm/mapper';
import { imageStates } from '../../../storage/lvm/raid';
import { byText } from '../../../storage/lvm/scan';
import { CHUNK } from '../../../storage/lvm/snapshot';
import { byPreference } from '../../../storage/multipath';
import { removeDevices } from '../../../storage/udev';
import type { Machine } from '../../../world/machine';
import type { MultipathMap } from '../../../world/multipath';
import type { BlockDevice } from '../../../world/storage';
import { CommandError } from '../../kit/errors';
import { harmless, optionList, type ParsedArgs, refused, unsimulated } from '../../kit/options';
import { program } from '../../kit/program';
import { type Column, tableLines } from '../../kit/table';
import { lvm as style } from '../../kit/table-styles';
import { unsimulatedVerb } from '../../kit/unsimulated-verbs';
import { SECTOR } from './sizes';

const USAGE = `Usage:

dmsetup
\tls [--tree]
\tinfo [-c [--noheadings]] [<device>...]
\ttable [<device>...]
\tstatus [<device>...]
\tdeps [<device>...]
\tremove <device>...
\tremove_all
\tversion
`;
const VERSION = 'Library version:   1.02.185 (2022-05-18)\nDriver version:    4.47.0\n';

const failed = (...lines: string[]) => new CommandError([...lines, 'Command failed.'].join('\n'));

function numbers(machine: Machine, name: string, between = ':'): string {
  const device = deviceNamed(machine, name);
  return `${device?.major ?? 0}${between}${device?.minor ?? 0}`;
}

/** The parameters and the state of a multipath target, each listing its path groups. */
function multipathTarget(
  machine: Machine,
  paths: readonly string[],
  map: MultipathMap,
): [table: string, status: string] {
  const { grouped, patience, queueingDisabled, failed, selector = 'service-time 0' } = map;
  const groups = grouped ? [paths] : paths.map((path) => [path]);
  const carrier = byPreference(paths, map).find((path) => !failed.includes(path));
  const active = groups.findIndex((group) => group.some((path) => path === carrier));
  const listed = (head: (at: number) => string, tail: (path: string) => string) =>
    groups
      .map(
        (group, at) =>
          `${head(at)} ${group.length} 2 ${group.map((path) => `${numbers(machine, path)} ${tail(path)}`).join(' ')}`,
      )
      .join(' ');
  const features = patience === 0 || queueingDisabled ? '0' : '1 queue_if_no_path';
  return [
    `${features} 1 alua ${groups.length} 1 ${listed(
      () => selector,
      () => '1 1',
    )} `,
    `2 0 0 0 ${groups.length} ${Math.max(0, active) + 1} ${listed(
      (at) => `${at === active ? 'A' : 'E'} 0`,
      (path) => `${failed.includes(path) ? 'F 1' : 'A 0'} 0 1`,
    )}`,
  ];
}

/** A device's targets, with their parameters or their state. */
function targets({ world, machine }: Process, device: BlockDevice, isStatus = false): string[] {
  const { backing, size, below } = device;
  const line = (type: string, parameters: string, status = '', start = 0, length = size) =>
    `${start / SECTOR} ${length / SECTOR} ${type} ${isStatus ? status : parameters}`;
  const lower = below.map((name) => numbers(machine, name));
  if (backing.driver === 'origin') return [line('snapshot-origin', lower.join(' '))];
  if (backing.driver === 'snapshot') {
    const store = placeOf(world, machine, backing.store);
    const kept = readContent(store, 'exceptions');
    const state = store && kept?.extents ? `${kept.used / SECTOR}/${store.device.size / SECTOR} 16` : 'Invalid';
    return [line('snapshot', `${lower.join(' ')} P ${CHUNK / SECTOR}`, state)];
  }
  if (backing.driver === 'raid1') {
    const states = imageStates({ world, machine, device } as Place<'raid1'>).map((isCurrent) =>
      isCurrent ? 'A' : 'D',
    );
    const status = `raid1 ${states.length} ${states.join('')} ${size / SECTOR}/${size / SECTOR} idle 0 0 -`;
    return [line('raid', `raid1 3 0 region_size 4096 ${states.length} ${lower.join(' ')}`, status)];
  }
  if (backing.driver === 'multipath') return [line('multipath', ...multipathTarget(machine, below, backing))];
  if (backing.driver !== 'linear') return [];
  let end = 0;
  const { segments, striping } = backing;
  if (striping)
    return Array.from({ length: segments.length / striping.stripes }, (_, at) => {
      const stripes = segments.slice(at * striping.stripes, (at + 1) * striping.stripes);
      const length = stripes.reduce((sum, stripe) => sum + stripe.size, 0);
      const places = stripes.map((stripe) => `${numbers(machine, stripe.device)} ${stripe.start / SECTOR}`);
      end += length;
      return line(
        'striped',
        `${stripes.length} ${striping.size / SECTOR} ${places.join(' ')}`,
        '',
        end - length,
        length,
      );
    });
  return segments.map(({ device, start, size: length }) => {
    end += length;
    return line(
      device ? 'linear' : 'error',
      device && `${numbers(machine, device)} ${start / SECTOR}`,
      '',
      end - length,
      length,
    );
  });
}

function tree(machine: Machine, name: string, indent = ' '): string[] {
  const { mapping, below = [] } = deviceNamed(machine, name) ?? {};
  const branches = (mapping ? below : []).flatMap((lower, at) => {
    const isLast = at === below.length - 1;
    const [first, ...rest] = tree(machine, lower, indent + (isLast ? '   ' : '│  '));
    return [`${indent}${isLast ? '└─' : '├─'}${first}`, ...rest];
  });
  return [`${mapping ?? ''} (${numbers(machine, name)})`, ...branches];
}

function info(process: Process, given: ParsedArgs, devices: readonly BlockDevice[]): string[] {
  const rows = devices.map((device) => {
    const { mapping, major, minor, readOnly, links, name } = device;
    const open = devicesOn(process.machine, name).length || Number(isInUse(process.machine, device));
    const uuid = links.find((link) => link.startsWith(UUID_LINK))?.slice(UUID_LINK.length) ?? '';
    return [mapping, major, minor, readOnly ? 'L--r' : 'L--w', open, targets(process, device).length, 0, uuid].map(
      String,
    );
  });
  if (given.has('columns')) {
    const right = ['Maj', 'Min', 'Stat', 'Open', 'Targ', 'Event '].map(
      (heading): Column => ({ heading, align: 'right' }),
    );
    const headings = given.has('noheadings') ? [] : [['Name', 'Maj', 'Min', 'Stat', 'Open', 'Targ', 'Event', 'UUID']];
    return given.has('noheadings') || given.has('separator')
      ? [...headings, ...rows].map((row) => row.join(given.value('separator') ?? ':'))
      : tableLines({ ...style, start: '' }, [{ heading: 'Name', minWidth: 16 }, ...right, 'UUID'], rows);
  }
  return rows.flatMap(([name, major, minor, state, open, count, event, uuid], at) => [
    `Name:              ${name}`,
    `State:             ACTIVE${state === 'L--r' ? ' (READ-ONLY)' : ''}`,
    `Read Ahead:        ${Math.max(256, (2 * (devices[at]?.optimalIo ?? 0)) / SECTOR)}`,
    'Tables present:    LIVE',
    `Open count:        ${open}`,
    `Event number:      ${event}`,
    `Major, minor:      ${major}, ${minor}`,
    `Number of targets: ${count}`,
    `UUID: ${uuid}\n`,
  ]);
}

/** Takes away what nobody has open, from the top down. Gives the rest. */
function remove(process: Process, devices: readonly BlockDevice[]): readonly BlockDevice[] {
  const free = devices.filter((device) => !isInUse(process.machine, device));
  if (free.length === 0) return devices;
  process.transact((world, machine) =>
    removeDevices(
      world,
      machine,
      free.map(({ name }) => name),
    ),
  );
  return remove(
    process,
    devices.filter((device) => !free.includes(device)),
  );
}

function run(process: Process, given: ParsedArgs): string[] {
  const { machine } = process;
  const [verb = '', ...names] = given.operands;
  if (verb === 'version' || verb === 'help') return [(verb === 'help' ? USAGE : VERSION).trimEnd()];
  const unsimulatedMessage = unsimulatedVerb('dmsetup', verb);
  if (unsimulatedMessage) throw failed(unsimulatedMessage);
  if (!USAGE.split('\t').some((form) => form.split(/\s/)[0] === verb))
    throw failed('Unknown command.', USAGE.trimEnd());
  if (process.credentials.uid !== 0)
    throw failed(
      '/dev/mapper/control: open failed: Permission denied',
      'Failure to communicate with kernel device-mapper driver.',
    );
  const all = blockDevices(machine)
    .filter(({ mapping }) => mapping)
    .sort((a, b) => byText(a.mapping ?? '', b.mapping ?? ''));
  const named = names.map((name) => {
    const device = all.find(({ mapping }) => mapping === (findDevice(machine, name)?.mapping ?? name));
    if (device) return device;
    throw failed(
      verb === 'info'
        ? 'Device does not exist.'
        : `device-mapper: ${verb} ioctl on ${name}  failed: No such device or address`,
    );
  });
  if (verb === 'remove' && named.length === 0) throw failed('No device specified.');
  const type = given.value('target');
  const devices = (named.length > 0 ? named : all).filter(
    (device) => type === undefined || targets(process, device).some((line) => line.split(' ')[2] === type),
  );
  if (verb.startsWith('remove')) {
    const [busy] = remove(process, devices);
    if (busy && verb === 'remove')
      throw failed(`device-mapper: remove ioctl on ${busy.mapping}  failed: Device or resource busy`);
    return [];
  }
  if (devices.length === 0) return ['No devices found'];
  if (verb === 'info') return info(process, given, devices);
  return devices.flatMap((device) => {
    const { name, mapping, below } = device;
    if (verb === 'ls' && given.has('tree')) return devicesOn(machine, name).length > 0 ? [] : tree(machine, name);
    if (verb === 'ls') return `${mapping}\t(${numbers(machine, name)})`;
    const lines =
      verb === 'deps'
        ? [`${below.length} dependencies\t:${below.map((lower) => ` (${numbers(machine, lower, ', ')})`).join('')}`]
        : targets(process, device, verb === 'status');
    return lines.map((line) => (named.length === 1 ? line : `${mapping}: ${line}`));
  });
}

const options = optionList(
  '-c, -C, --columns',
  '--noheadings',
  '--tree',
  '--separator=TEXT',
  '--target=TYPE',
  '-h, --help',
  '--version',
  harmless('--retry', '--showkeys', '--noudevsync', '--noudevrules', '-y, --yes'),
  unsimulated('-O, --sort=FIELDS', '-f, --force', '--deferred'),
  refused('--concise', '--exec=COMMAND', '--setuuid'),
);

export const dmsetup = program(
  { options, usage: USAGE, answers: { help: USAGE, version: VERSION } },
  async (process, given) => {
    for (const line of run(process, given)) await process.stdout.write(`${line}\n`);
  },
);
