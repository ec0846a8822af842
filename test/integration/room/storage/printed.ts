/** Compares the picture of storage with what the tools print in the same world. */
import { expect } from 'vitest';
import type { PublicView } from '../../../../src/engine/view';
import { Sandbox } from '../../../../src/simulation/scripts/sandbox';
import type { StackLayer } from '../../../../src/views/storage/storage-view';
import type { World } from '../../../../src/world/world';

type Run = (command: string) => Promise<string>;

interface Listed {
  readonly name: string;
  readonly type: string;
  readonly mountpoints: readonly (string | null)[];
  readonly children?: readonly Listed[];
}

/** The parts of LVM's mirrors, snapshots and moves. */
const HIDDEN = /-(real|cow|pvmove\d+)$|_r(image|meta)_\d+$/;

const sorted = (items: readonly string[]) => [...new Set(items)].sort();
const linesOf = (text: string) => text.split('\n').flatMap((line) => line.trim() || []);
const mountsIn = ({ mountpoints, children = [] }: Listed): unknown[] => [...mountpoints, ...children.flatMap(mountsIn)];

/** `below > above`, for each device and its first mount. */
function pairsIn(device: Listed, below = ''): string[] {
  const { name, mountpoints, children = [] } = device;
  if (HIDDEN.test(name)) return children.flatMap((child) => pairsIn(child, below));

  const mount = mountpoints.some((path) => path?.startsWith('/')) ? [`${name} > mount`] : [];
  return [`${below} > ${name}`, ...mount, ...children.flatMap((child) => pairsIn(child, name))];
}

const isInactive = ({ obstacle }: StackLayer) => obstacle === 'inactive' || obstacle === 'foreign';

async function compareStack(layers: readonly StackLayer[], run: Run): Promise<void> {
  const { blockdevices } = JSON.parse(await run('lsblk -J -o NAME,TYPE,MOUNTPOINTS')) as { blockdevices: Listed[] };
  const disks = blockdevices.filter((disk) => disk.type !== 'rom' && !mountsIn(disk).includes('/'));

  const nameOf = (id: string) => id.slice(id.indexOf(' ') + 1);
  const devices = layers.filter(
    (layer) => !['guest', 'directory', 'export', 'share'].includes(layer.kind) && !isInactive(layer),
  );
  const drawn = devices.flatMap(({ id, kind, below }) =>
    (below.length > 0 ? below : [' ']).map((lower) => `${nameOf(lower)} > ${kind === 'mount' ? kind : nameOf(id)}`),
  );
  expect(sorted(drawn), 'lsblk').toEqual(sorted(disks.flatMap((disk) => pairsIn(disk))));

  for (const { kind, name } of devices) if (kind === 'mount') expect(disks.flatMap(mountsIn), 'lsblk').toContain(name);
}

async function compareSessions({ storage }: PublicView, machine: string, run: Run): Promise<void> {
  const sessions = storage.sessions.flatMap((each) =>
    each.machine === machine && each.iscsi ? { ...each.iscsi, ...each } : [],
  );
  const pathsIn = (text: string) =>
    [...text.matchAll(/([\d.]+):\d+,-?\d+ (iqn\S+)/g)].map(([, at, name]) => `${at} ${name}`);
  const pathsOf = (all: typeof sessions) => sorted(all.map(({ portal, target }) => `${portal} ${target}`));

  const open = pathsIn(await run('iscsiadm -m session'));
  expect(pathsOf(sessions.filter(({ state }) => state !== 'known')), 'iscsiadm -m session').toEqual(sorted(open));
  expect(pathsOf(sessions), 'iscsiadm -m node').toEqual(sorted([...open, ...pathsIn(await run('iscsiadm -m node'))]));

  // A session that has gone silent is still listed as logged in, so it is told by reading through it.
  for (const { kind, session, path } of storage.layers.filter((layer) => layer.machine === machine)) {
    const state = kind === 'device' && sessions.find(({ id }) => id === session)?.state;
    if (!state) continue;

    const read = await run(`timeout -s KILL 0.2 dd if=${path} of=/dev/null count=1 iflag=direct; echo $?`);
    expect({ 0: 'up', 1: 'failed', 137: 'waiting' }[Number(read)], `reading ${path}`).toBe(state);
  }
}

/** multipathd learns of a failure only at its next check, so this holds once nothing waits. */
async function comparePaths(layers: readonly StackLayer[], run: Run): Promise<void> {
  const maps = layers.filter(({ kind, state }) => kind === 'multipath' && state === 'used');
  if (maps.length === 0) return;

  const groups = (await run('sleep 6; multipath -ll')).split(/policy=/).filter((group) => /status=active/.test(group));
  const active = groups.flatMap((group) =>
    [...group.matchAll(/ (sd\w+) +\d+:\d+ +active +ready/g)].map(([, name]) => name),
  );
  const paths = layers.filter(({ id }) => maps.some(({ below }) => below.includes(id)));

  expect(sorted(paths.flatMap(({ name, flow }) => (flow === 'writes' ? name : []))), 'multipath -ll').toEqual(
    sorted(paths.flatMap(({ name }) => (active.includes(name) ? name : []))),
  );
}

async function compareVolumes(view: PublicView, machine: string, layers: readonly StackLayer[], run: Run) {
  const known = linesOf(await run('lvs --foreign --shared --noheadings --separator / -o vg_name,lv_name'));
  const groups = view.storage.disks.flatMap(({ areas }) => areas.flatMap(({ group }) => group ?? []));
  const isShared = (path: string) => groups.some(({ name }) => path.startsWith(`${name}/`));
  const volumes = layers.filter(({ kind }) => kind === 'volume');

  expect(
    volumes.map(({ path }) => path),
    'lvs',
  ).toEqual(expect.arrayContaining(known.filter(isShared)));
  expect(known, 'lvs').toEqual(expect.arrayContaining(volumes.filter(isInactive).map(({ path }) => path)));

  const own = /system ID: (.*)/.exec(await run('lvm systemid'))?.[1]?.trim() ?? '';
  for (const line of linesOf(await run('vgs --foreign --noheadings --separator , -o vg_name,systemid'))) {
    const [name, systemId = ''] = line.split(',');
    for (const group of groups.filter((each) => each.name === name)) {
      expect(group.systemId, 'vgs').toBe(systemId);
      expect(group.owner === machine, 'lvm systemid').toBe(systemId !== '' && systemId === own);
    }
  }
}

async function compareKeys({ disks }: PublicView, layers: readonly StackLayer[], run: Run): Promise<void> {
  for (const {
    session,
    state,
    path,
    disks: [id],
  } of layers) {
    if (!session || (state !== 'used' && state !== 'present')) continue;

    const listed = await run(`sg_persist -n -k ${path}`);
    const keys = disks.find((disk) => disk.id === id)?.keys.map(({ key }) => `0x${key}`) ?? [];
    if (listed !== '') expect(sorted(keys), 'sg_persist').toEqual(sorted(listed.match(/(?<=^ +)0x\w+$/gm) ?? []));
  }
}

async function compareLocks({ storage }: PublicView, world: World, layers: readonly StackLayer[], run: Run) {
  for (const { machine, kind, region, obstacle, path } of layers) {
    if (kind !== 'mount' || (await run(`findmnt -n -o FSTYPE ${path}`)).trim() !== 'gfs2') continue;
    if (obstacle && obstacle !== 'locks') continue;

    const locks = storage.locks.filter(({ volume }) => volume === region);
    const spaces = world.machines[machine]?.dlm?.lockspaces ?? [];
    const device = world.machines[machine]?.mounts?.find(({ target }) => target === path)?.volume;
    const glocks = spaces.flatMap(({ filesystem }) =>
      filesystem?.device === device ? Object.entries(filesystem?.glocks ?? {}) : [],
    );
    const files = linesOf(await run(`timeout -s KILL 0.2 find ${path} -type f -printf '/%P\\n'`));
    const exclusive = glocks.flatMap(([file, mode]) => (mode === 'ex' ? file : []));
    const drawn = locks.flatMap(({ holder, file }) => (holder === machine && file ? `/${file}` : []));
    expect(exclusive, 'glocks').toEqual(expect.arrayContaining(drawn));
    expect(drawn, 'glocks').toEqual(expect.arrayContaining(exclusive.filter((file) => files.includes(file))));

    const created = await run(`timeout -s KILL 0.2 touch ${path}/.probe; echo $?`);
    expect(obstacle === 'locks', 'creating a file').toBe(created.trim() === '137');

    if (/new status +wait fencing/.test(await run('dlm_tool ls')))
      expect(
        locks.filter(({ file, holder }) => !file && holder !== machine),
        'dlm_tool ls',
      ).not.toEqual([]);
  }
}

export async function expectAsPrinted(view: PublicView, world: World): Promise<void> {
  for (const { name: machine, kind, power } of Object.values(world.machines)) {
    const layers = view.storage.layers.filter((layer) => layer.machine === machine);
    if (power === 'off') expect(layers).toEqual([]);
    if (kind !== 'guest' || power !== 'running') continue;

    // Each in a copy of its own, since a command that waits lets the world go on.
    const run: Run = async (command) => (await new Sandbox(world).type({ machine, command })).stdout;
    await compareStack(layers, run);
    await compareSessions(view, machine, run);
    await comparePaths(layers, run);
    await compareKeys(view, layers, run);
    await compareLocks(view, world, layers, run);

    // LVM's own commands hang meanwhile.
    const isWaiting =
      view.storage.locks.some(({ file }) => !file) ||
      layers.some(({ state, obstacle }) => state === 'waiting' || obstacle === 'blocked');
    if (layers.length > 0 && !isWaiting) await compareVolumes(view, machine, layers, run);
  }
}
