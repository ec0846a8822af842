import { plain } from '../../../kernel/plain';
import { FileError, fileSize, peekInode, realPath, setLength } from '../../../machine/files';
import {
  type BackstoreRequest,
  capacity,
  checkName,
  createBackstore,
  deleteBackstore,
  PLUGINS,
} from '../../../servers/lio/backstores';
import { BACKSTORE_ATTRIBUTES, isOn } from '../../../servers/lio/settings';
import { allGroups, LioError } from '../../../servers/lio/state';
import { findDevice } from '../../../storage/devices';
import { reserve, spaceLeft } from '../../../storage/space';
import type { Backstore, Plugin } from '../../../world/lio';
import { formatSize } from '../../kit/size';
import { type Arguments, type Command, type Context, infoCommand, kernelGroup, type Node, truth } from './node';
import { prefers } from './preferences';
import { saveConfig } from './save';
import { ALUA_GROUP, savedBackstore } from './saved-form';

const SIZE = {
  base: 1024,
  units: [' bytes', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'],
  number: (value: number) => value.toFixed(1),
} as const;

function bytes(size: string): number {
  const [, digits, unit = ''] = /^(\d{1,18})([kmgt]?)i?b?$/.exec(size.toLowerCase()) ?? [];
  if (digits === undefined) throw new LioError(`Cannot interpret size, wrong format: ${size}`);
  return Number(digits) * 1024 ** ['', 'k', 'm', 'g', 't'].indexOf(unit);
}

function create({ world, machine, preferences }: Context, request: BackstoreRequest): Backstore {
  const backstore = createBackstore(world, machine, request);
  if (!prefers(preferences, 'export_backstore_name_as_model')) backstore.attributes.emulate_model_alias = '0';
  return backstore;
}

/** Creates a backing file with its space reserved. The space is checked first, so that a refusal leaves no file. */
function makeImage({ world, machine }: Context, path: string, length: number): void {
  if (length === 0 || length > (spaceLeft(machine, path) ?? length))
    throw new LioError(`Could not expand file to ${length} bytes`);
  try {
    setLength(reserve(machine, path, length, { time: world.epoch + world.now }), length);
  } catch (error) {
    throw error instanceof FileError ? new LioError(`Could not open ${path}`) : error;
  }
}

function createFileio(
  context: Context,
  { name = '', file_or_dev = '', size, write_back, sparse, wwn }: Arguments,
): string {
  const { machine, lio, out } = context;
  const path = context.absolute(file_or_dev);
  const writeBack = truth(write_back, true);
  // The file's space is reserved in both cases.
  truth(sparse, true);
  const file = peekInode(machine, path);
  const user =
    file &&
    lio.backstores.find(
      (other) =>
        other.path && peekInode(machine, other.path) && realPath(machine, other.path) === realPath(machine, path),
    );
  if (user) throw new LioError(`storage object for ${file_or_dev} already exists: ${user.name}`);
  checkName(machine, 'fileio', name);
  let length: number | undefined;
  if (file?.kind === 'block') {
    if (size) out.info('Block device, size parameter ignored');
    out.info('Note: block backstore preferred for best results');
  } else if (file) {
    if (file.kind !== 'file') throw new LioError(`Path ${file_or_dev} exists but is not a file`);
    length = fileSize(file);
    if (size) out.info(`${file_or_dev} exists, using its size (${length} bytes) instead`);
  } else {
    if (!size) throw new LioError('Attempting to create file for new fileio backstore, need a size');
    length = bytes(size);
    makeImage(context, path, length);
  }
  out.info(
    `Created fileio ${name} with size ${create(context, { plugin: 'fileio', name, path, size: length, writeBack, serial: wwn }).size}`,
  );
  return name;
}

const CREATE: Readonly<Record<Plugin, (context: Context) => Command>> = {
  fileio: (context) => ({
    parameters: 'name file_or_dev [size] [write_back] [sparse] [wwn]',
    help: 'Makes a disk of a file. A new file needs a size (512M, 2G); one that is there keeps its own, and what is in it.',
    run: (given) => createFileio(context, given),
  }),
  block: (context) => ({
    parameters: 'name dev [readonly] [wwn]',
    help: 'Makes a disk of a block device that nothing else uses.',
    run({ name = '', dev = '', readonly, wwn }) {
      const path = context.absolute(dev);
      if (!peekInode(context.machine, path)) throw new LioError(`Could not open ${dev}`);
      const readOnly = truth(readonly, !!findDevice(context.machine, path)?.readOnly);
      create(context, { plugin: 'block', name, path, readOnly, serial: wwn });
      context.out.info(`Created block storage object ${name} using ${dev}.`);
      return name;
    },
  }),
  pscsi: (context) => ({
    parameters: 'name dev',
    help: 'Passes a SCSI device of this machine on.',
    run({ name = '', dev = '' }) {
      const path = context.absolute(dev);
      if (findDevice(context.machine, path))
        context.out.info('Note: block backstore recommended for SCSI block devices');
      create(context, { plugin: 'pscsi', name, path });
      context.out.info(`Created pscsi storage object ${name} using ${dev}`);
      return name;
    },
  }),
  ramdisk: (context) => ({
    parameters: 'name size [nullio] [wwn]',
    help: 'Makes a disk in memory: it is empty after every boot.',
    run({ name = '', size = '', nullio, wwn }) {
      const request = {
        plugin: 'ramdisk',
        name,
        size: bytes(size),
        nullio: truth(nullio, false),
        serial: wwn,
      } as const;
      if (!request.nullio && request.size > context.machine.memoryMib * 2 ** 20)
        throw new LioError('[Errno 12] Cannot allocate memory');
      create(context, request);
      context.out.info(`Created ramdisk ${name} with size ${size}.`);
      return name;
    },
  }),
};

/** The storage object of a path in the tree; of a file or a device, a new one. Undefined: it is none of them. */
export function backstoreFor(context: Context, path: string): Backstore | undefined {
  const id = /^(?:\/|(?:\.\.\/){4,})backstores\/(.*?)\/?$/.exec(path.replace(/\/+/g, '/'))?.[1];
  if (id !== undefined) return plain(context.lio.backstores).find((each) => each.id === id);
  const absolute = context.absolute(path);
  const file = peekInode(context.machine, absolute);
  if (file?.kind !== 'file' && file?.kind !== 'block') return undefined;
  const name = absolute.slice(1).replaceAll('/', '-');
  const made = create(context, {
    plugin: file.kind === 'file' ? 'fileio' : 'block',
    name,
    path: absolute,
    size: fileSize(file),
  });
  context.out.info(`Created storage object ${name}.`);
  return made;
}

function summary({ machine, lio }: Context, backstore: Backstore): string {
  const { plugin, path, id, readOnly, nullio } = backstore;
  const state = allGroups(lio).some(({ luns }) => plain(luns).some((lun) => lun.backstore === id))
    ? 'activated'
    : 'deactivated';
  const size = `(${formatSize(capacity(machine, backstore), SIZE)})`;
  if (plugin === 'pscsi') return `${path} ${state}`;
  if (plugin === 'ramdisk') return `${nullio ? 'nullio ' : ''}${size} ${state}`;
  return `${path} ${size} ${readOnly ? 'ro ' : ''}write-${isOn(backstore, 'emulate_write_cache') ? 'back' : 'thru'} ${state}`;
}

const ALUA: Node = {
  name: 'alua',
  summary: 'ALUA Groups: 1',
  children: () => [{ name: ALUA_GROUP, summary: 'ALUA state: Active/optimized', healthy: true }],
};

function backstoreNode(context: Context, backstore: Backstore): Node {
  return {
    name: backstore.name,
    summary: summary(context, backstore),
    healthy: true,
    children: () => [ALUA],
    commands: { info: infoCommand(context, () => savedBackstore(backstore)) },
    groups: { attribute: kernelGroup('attribute', BACKSTORE_ATTRIBUTES, backstore.attributes) },
  };
}

function pluginNode(context: Context, plugin: Plugin): Node {
  const own = context.lio.backstores.filter((backstore) => backstore.plugin === plugin);
  return {
    name: plugin,
    summary: `Storage Objects: ${own.length}`,
    children: () => own.map((backstore) => backstoreNode(context, backstore)),
    commands: {
      create: CREATE[plugin](context),
      delete: {
        parameters: 'name [save]',
        help: 'Removes a storage object and its LUNs, whoever uses them. Its file stays.',
        values: { name: () => own.map(({ name }) => name) },
        run({ name, save }) {
          const backstore = own.find((each) => each.name === name);
          if (!backstore) throw new LioError(`No storage object named ${name}.`);
          const saves = truth(save, false);
          deleteBackstore(context.machine, backstore);
          if (saves) saveConfig(context);
          context.out.info(`Deleted storage object ${name}.`);
        },
      },
    },
  };
}

export function backstoresNode(context: Context): Node {
  return { name: 'backstores', children: () => PLUGINS.map((plugin) => pluginNode(context, plugin)) };
}
