import { baseName, exists, normalizePath, removeFile } from '../../../../machine/files';
import { readQuantity } from '../../../../machine/quantity';
import { reserve } from '../../../../storage/space';
import type { Image } from '../../../../world/image';
import type { Pool } from '../../../../world/libvirt';
import type { Machine } from '../../../../world/machine';
import type { World } from '../../../../world/world';
import { element, textElement } from '../../../../xml/new';
import { childNamed } from '../../../../xml/walk';
import { libvirtSize } from '../../../kit/size';
import { changeImage, contentsOf, footprint, imageAt, writeImage } from '../images';
import { attributesOf, checkName, parseDefinition, textOf } from '../libvirt/definition';
import { attempt, LibvirtError, onFiles } from '../libvirt/errors';
import { addVolume, poolPath, poolWith, volumesOf } from '../libvirt/pool';
import { isImageLocked } from '../locks';
import { type Call, type Command, type Commands, done, facts, fileText, listing, prettySize } from './command';
import { pools } from './pools';
import { dump } from './xml';

interface Volume {
  readonly path: string;
  readonly name: string;
  readonly pool: Pool;
  readonly image: Image;
}

function findVolume(call: Call, key = call.args.get('vol')): Volume {
  const {
    libvirt: { host },
    args,
  } = call;
  const path = normalizePath(key, args.has('pool') ? poolPath(pools.find(call)) : '/');
  const [pool, image] = [poolWith(host, path), imageAt(host, path)];
  if (pool && image) return { path, name: baseName(path), pool, image };
  throw new LibvirtError(
    `failed to get vol '${key}'${args.has('pool') ? '' : ', specifying --pool might help'}`,
    `Storage volume not found: no storage vol with matching path '${key}'`,
  );
}

function bytesOf(text: string): number {
  const bytes = readQuantity(text.replace(/\d$/, '$&b'), libvirtSize);
  if (bytes === undefined || bytes > 2 ** 53) throw new LibvirtError(`Malformed size ${text}`);
  return bytes;
}

function formatOf(text = 'raw'): Image['format'] {
  if (text !== 'raw' && text !== 'qcow2')
    throw new LibvirtError(`unsupported configuration: unknown volume format type ${text}`);
  return text;
}

function create(
  { libvirt }: Call,
  pool: Pool,
  name: string,
  image: Parameters<typeof writeImage>[3],
  allocation = image.capacity,
): void {
  const path = normalizePath(name, poolPath(pool));
  checkName(name);
  volumesOf(libvirt.host, pool);
  if (exists(libvirt.host, path)) throw new LibvirtError(`storage volume '${name}' exists already`);
  onFiles(`cannot allocate ${allocation} bytes in file '${path}'`, () =>
    libvirt.transact((world, host) => {
      writeImage(world, host, path, image);
      addVolume(host, path);
      if (image.format === 'raw' || libvirt.isMock) reserve(host, path, allocation, { time: world.epoch + world.now });
    }),
  );
}

const createAs: Command = async (call) => {
  const { libvirt, args } = call;
  const [pool, name, capacity] = [pools.find(call), args.get('name'), bytesOf(args.get('capacity'))];
  const below = args.has('backing-vol') && findVolume(call, args.get('backing-vol'));
  const inherited = below && {
    ...contentsOf(libvirt.world, libvirt.host, below.path),
    backing: { path: below.path, format: below.image.format },
  };
  await attempt(`Failed to create vol ${name}`, () => {
    const format = formatOf(args.value('format'));
    if (below && format === 'raw')
      throw new LibvirtError(
        'this function is not supported by the connection driver: backing storage not supported for raw volumes',
      );
    create(
      call,
      pool,
      name,
      { ...inherited, format, capacity },
      bytesOf(args.value('allocation') ?? args.get('capacity')),
    );
  });
  return done(`Vol ${name} created`);
};

const createFromFile: Command = (call) => {
  const [pool, file] = [pools.find(call), call.args.get('file')];
  const text = fileText(call.process, file);
  return attempt(`Failed to create vol from ${file}`, () => {
    const root = parseDefinition(text, 'volume');
    const size = (name: string) =>
      childNamed(root, name) && bytesOf(textOf(root, name) + (attributesOf(root, name).unit ?? ''));
    const capacity = size('capacity');
    if (capacity === undefined) throw new LibvirtError('XML error: missing capacity element');
    create(
      call,
      pool,
      textOf(root, 'name'),
      { capacity, format: formatOf(attributesOf(childNamed(root, 'target'), 'format').type) },
      size('allocation'),
    );
    return done(`Vol ${textOf(root, 'name')} created from ${file}`);
  });
};

const clone: Command = async (call) => {
  const {
    libvirt: { world, host },
    args,
  } = call;
  const { path, name, pool, image } = findVolume(call);
  const copy = { ...contentsOf(world, host, path), format: image.format };
  await attempt(`Failed to clone vol from ${name}`, () =>
    create(call, pool, args.get('newname'), copy, footprint(host, path).allocation),
  );
  return done(`Vol ${args.get('newname')} cloned from ${name}`);
};

const change =
  (verb: 'delete' | 'wipe', act: (world: World, host: Machine, volume: Volume) => void): Command =>
  async (call) => {
    const [volume, key] = [findVolume(call), call.args.get('vol')];
    await attempt(`Failed to ${verb} vol ${key}`, () =>
      onFiles(`cannot ${verb} file '${volume.path}'`, () =>
        call.libvirt.transact((world, host) => act(world, host, volume)),
      ),
    );
    return done(`Vol ${key} ${verb}d`);
  };

const resize: Command = async (call) => {
  const { libvirt, args } = call;
  const { path, name, image } = findVolume(call);
  const text = args.get('capacity');
  const isDelta = args.has('delta') || text.startsWith('-');
  const amount = bytesOf(text.replace(/^[+-]/, ''));
  const capacity = isDelta ? image.capacity + (args.has('shrink') || text.startsWith('-') ? -amount : amount) : amount;
  const how = `${isDelta ? 'by' : 'to'} ${text}`;
  await attempt(`Failed to change size of volume '${name}' ${how}`, () => {
    if (capacity < image.capacity && !args.has('shrink'))
      throw new LibvirtError(
        "invalid argument: Can't shrink capacity below current capacity unless shrink flag explicitly specified",
      );
    if (capacity < footprint(libvirt.host, path).allocation)
      throw new LibvirtError("invalid argument: can't shrink capacity below existing allocation");
    if (isImageLocked(libvirt.world, libvirt.host, path))
      throw new LibvirtError(`internal error: qemu-img: Could not open '${path}': Failed to get "write" lock`);
    onFiles(`Failed to truncate file '${path}'`, () =>
      libvirt.transact((world, host) => changeImage(world, host, path, { capacity })),
    );
  });
  return done(`Size of volume '${name}' successfully changed ${how}`);
};

const list: Command = async (call) => {
  const {
    libvirt: { host },
    args,
  } = call;
  const pool = pools.find(call);
  const paths = await attempt('Failed to list volumes', () => volumesOf(host, pool));
  const rows = paths.map((path) => [
    baseName(path),
    path,
    'file',
    prettySize(imageAt(host, path)?.capacity ?? 0),
    prettySize(footprint(host, path).allocation),
  ]);
  const shown = (row: string[]) => (args.has('details') ? row : row.slice(0, 2));
  return listing(call, shown(['Name', 'Path', 'Type', 'Capacity', 'Allocation']), rows.map(shown));
};

const info: Command = (call) => {
  const { path, name, image } = findVolume(call);
  const { physical, allocation } = footprint(call.libvirt.host, path);
  const show = (bytes: number) => (call.args.has('bytes') ? `${bytes} bytes` : prettySize(bytes));
  return facts([
    ['Name', name],
    ['Type', 'file'],
    ['Capacity', show(image.capacity)],
    call.args.has('physical') ? ['Physical', show(physical)] : ['Allocation', show(allocation)],
  ]);
};

const dumpxml: Command = (call) => {
  const {
    path,
    name,
    image: { capacity, format, backing },
  } = findVolume(call);
  const { physical, allocation } = footprint(call.libvirt.host, path);
  const file = (tag: string, at: string, type: string) =>
    element(tag, {}, [textElement('path', at), element('format', { type })]);
  const root = element('volume', { type: 'file' }, [
    textElement('name', name),
    textElement('key', path),
    ...Object.entries({ capacity, allocation, physical }).map(([tag, bytes]) =>
      textElement(tag, String(bytes), { unit: 'bytes' }),
    ),
    file('target', path, format),
    ...(backing ? [file('backingStore', backing.path, backing.format)] : []),
  ]);
  return dump(root, call.args);
};

const pathOf: Command = (call) => `${findVolume(call).path}\n`;

export const volumeCommands: Commands = {
  'vol-clone <vol> <newname> [--pool <string>] [--prealloc-metadata] [!--reflink] [!--print-xml]  Copy a volume within its pool':
    clone,
  'vol-create <pool> <file> [--prealloc-metadata] [--validate]  Make a volume from a file': createFromFile,
  'vol-create-as <pool> <name> <capacity> [--allocation <string>] [--format <string>] [--backing-vol <string>] [--backing-vol-format <string>] [--prealloc-metadata] [!--print-xml]  Make a volume':
    createAs,
  'vol-delete <vol> [--pool <string>] [!--delete-snapshots]  Delete a volume': change(
    'delete',
    (world, host, { path }) => removeFile(host, path, { time: world.epoch + world.now }),
  ),
  'vol-dumpxml <vol> [--pool <string>] [--xpath <string>] [--wrap]  Show a volume as XML': dumpxml,
  'vol-info <vol> [--pool <string>] [--bytes] [--physical]  Show the sizes of a volume': info,
  'vol-key <vol> [--pool <string>]  Show the key of a volume': pathOf,
  'vol-list <pool> [--details]  Show the volumes of a pool': list,
  'vol-name <vol>  Show the name of a volume': (call) => `${findVolume(call).name}\n`,
  'vol-path <vol> [--pool <string>]  Show the path of a volume': pathOf,
  'vol-pool <vol> [--uuid]  Show the pool of a volume': (call) =>
    `${call.args.has('uuid') ? pools.uuidOf(findVolume(call).pool) : findVolume(call).pool.name}\n`,
  'vol-resize <vol> <capacity> [--pool <string>] [!--allocate] [--delta] [--shrink]  Change the size of a volume':
    resize,
  // The zeros go over a qcow2 header as over anything else.
  'vol-wipe <vol> [--pool <string>] [!--algorithm <string>]  Overwrite a volume with zeros': change(
    'wipe',
    (world, host, { path }) =>
      writeImage(world, host, path, { format: 'raw', capacity: footprint(host, path).physical }),
  ),
};
