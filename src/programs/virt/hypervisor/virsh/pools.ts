import { makeDirectory, removeDirectory } from '../../../../machine/files';
import { mountOf, mountTable } from '../../../../storage/mounts';
import { usage } from '../../../../storage/space';
import type { Pool } from '../../../../world/libvirt';
import type { Machine } from '../../../../world/machine';
import type { World } from '../../../../world/world';
import { arrange, keepFile, part } from '../libvirt/definition';
import { attempt, invalid, onFiles } from '../libvirt/errors';
import { definePool, newPool, poolDefinition, poolPath, refreshPool, startPool } from '../libvirt/pool';
import { type Call, type Command, type Commands, done, facts, listing, prettySize, yesNo } from './command';
import { objectCommands } from './objects';
import { dump } from './xml';

/** A pool of the test driver lies on no file system. */
const MOCK_BYTES = 100 * 2 ** 30;

function forgetUndefined(host: Machine): void {
  host.pools = (host.pools ?? []).filter(({ active, config }) => active || config);
}

export const pools = objectCommands<Pool>({
  kind: 'pool',
  all: (_world, host) => host.pools ?? [],
  definition: poolDefinition,
  isPersistent: ({ config }) => config !== null,
  define: definePool,
  stop(_world, host, pool) {
    pool.active = false;
    delete pool.live;
    forgetUndefined(host);
  },
  undefine(world, host, pool) {
    Object.assign(pool, { live: poolDefinition(pool), config: null, autostart: false });
    keepFile(world, host, 'pool', pool.name, null);
    forgetUndefined(host);
  },
});

function build(world: World, host: Machine, pool: Pool): void {
  const options = { time: world.epoch + world.now, mode: 0o711, parents: true };
  onFiles(`cannot create path '${poolPath(pool)}'`, () => makeDirectory(host, poolPath(pool), options));
}

const starter =
  ({ args }: Call) =>
  (world: World, host: Machine, pool: Pool) => {
    if (args.has('build')) build(world, host, pool);
    startPool(host, pool);
  };

const remove = pools.verb('delete', 'deleted', (world, host, pool) => {
  if (pool.active) throw invalid(`storage pool '${pool.name}' is still active`);
  onFiles(`failed to remove pool '${poolPath(pool)}'`, () =>
    removeDirectory(host, poolPath(pool), { time: world.epoch + world.now }),
  );
});

/** Those of the file system that it lies on. */
function sizesOf({ libvirt: { host } }: Call, pool: Pool): [string, number][] {
  const mounts = mountTable(host);
  const mount = mountOf(mounts, poolPath(pool));
  const { size, used } = (mount && usage(host, mounts, mount)) ?? { size: MOCK_BYTES, used: 0 };
  return Object.entries({ Capacity: size, Allocation: used, Available: size - used });
}

const stateOf = ({ active }: Pool) => (active ? 'running' : 'inactive');

const list = pools.list((call, all) => {
  const shown = (call.args.value('type') ?? 'dir').split(',').includes('dir') ? all : [];
  if (!call.args.has('details'))
    return listing(
      call,
      ['Name', 'State', 'Autostart'],
      shown.map(({ name, active, autostart }) => [name, active ? 'active' : 'inactive', yesNo(autostart)]),
    );
  const rows = shown.map((pool) => [
    pool.name,
    stateOf(pool),
    yesNo(pool.autostart),
    yesNo(pool.config),
    ...sizesOf(call, pool).map(([, bytes]) => (pool.active ? prettySize(bytes) : '-')),
  ]);
  return listing(call, ['Name', 'State', 'Autostart', 'Persistent', 'Capacity', 'Allocation', 'Available'], rows);
});

const info: Command = (call) => {
  const pool = pools.find(call);
  const show = call.args.has('bytes') ? String : prettySize;
  return facts([
    ['Name', pool.name],
    ['UUID', pools.uuidOf(pool)],
    ['State', stateOf(pool)],
    ['Persistent', yesNo(pool.config)],
    ['Autostart', yesNo(pool.autostart)],
    ...(pool.active ? sizesOf(call, pool).map(([label, bytes]) => [label, show(bytes)] as const) : []),
  ]);
};

const dumpxml: Command = (call) => {
  const pool = pools.find(call);
  const root = poolDefinition(pool, call.args.has('inactive') ? 'config' : 'live');
  for (const [label, bytes] of sizesOf(call, pool))
    part(root, label.toLowerCase(), { unit: 'bytes' }).text = String(pool.active ? bytes : 0);
  part(root, 'source').text = '\n  ';
  arrange(root, 'name uuid capacity allocation available source target');
  return dump(root, call.args);
};

const fromWords =
  (verb: 'define' | 'create'): Command =>
  async (call) => {
    const { args } = call;
    const root = newPool(args.get('name'), args.value('target'), args.get('type'));
    if (args.has('print-xml')) return dump(root, args);
    await attempt(`Failed to ${verb} pool ${args.get('name')}`, () =>
      pools.make(call, root, verb === 'create' ? starter(call) : undefined),
    );
    return done(`Pool ${args.get('name')} ${verb}d`);
  };

/** A directory has no source: the four before its target are given as `- - - -`. */
const WORDS =
  '<name> <type> [--print-xml] [~--source-host <string>] [~--source-path <string>] [~--source-dev <string>] [~--source-name <string>] [--target <string>]';
const OVERWRITE = '[--no-overwrite] [--overwrite]';

export const poolCommands: Commands = {
  'pool-autostart <pool> [--disable]  Start a pool with the host, or not': pools.autostart,
  [`pool-build <pool> ${OVERWRITE}  Make the directory of a pool`]: pools.verb('build', 'built', build),
  [`pool-create <file> [--build] ${OVERWRITE}  Start a transient pool from a file`]: (call) =>
    pools.fromFile(starter(call))(call),
  [`pool-create-as ${WORDS} [--build]  Start a transient pool`]: fromWords('create'),
  'pool-define <file> [--validate]  Make a pool from a file, without starting it': pools.fromFile(),
  [`pool-define-as ${WORDS}  Make a pool, without starting it`]: fromWords('define'),
  'pool-delete <pool>  Remove the empty directory of a pool': remove,
  'pool-destroy <pool>  Stop a pool; its volumes stay': pools.destroy,
  'pool-dumpxml <pool> [--inactive] [--xpath <string>] [--wrap]  Show the definition of a pool': dumpxml,
  'pool-edit <pool>  Change what a pool is started from': pools.edit,
  'pool-info <pool> [--bytes]  Show what a pool is and holds': info,
  'pool-list [--inactive] [--all] [--transient] [--persistent] [--autostart] [--no-autostart] [--type <string>] [--details] [--uuid] [--name]  Show the pools':
    list,
  'pool-name <pool>  Show the name of a pool': pools.name,
  "pool-refresh <pool>  Read a pool's directory anew": pools.verb('refresh', 'refreshed', (_world, host, pool) =>
    refreshPool(host, pool),
  ),
  [`pool-start <pool> [--build] ${OVERWRITE}  Start a pool`]: (call) =>
    pools.verb('start', 'started', starter(call))(call),
  'pool-undefine <pool>  Forget a pool': pools.undefine,
  'pool-uuid <pool>  Show the UUID of a pool': pools.uuid,
};
