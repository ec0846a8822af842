import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { appliesTo } from '../../../src/analysis/health/trials';
import { hasChanged } from '../../../src/analysis/stress/job-traces';
import { injectFault } from '../../../src/faults/inject';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { readFileIfThere } from '../../../src/machine/files';
import { TerminalSession } from '../../../src/shell/terminal';
import { parseWorld } from '../../../src/simulation/saved-world';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';
import type { Simulation } from '../../../src/simulation/simulation';
import type { Machine } from '../../../src/world/machine';
import type { World } from '../../../src/world/world';
import { machinesOf } from '../machines';

const SET_UP = 'mkdir /root/d; echo old > /root/old; echo kept > /root/d/kept; sync';

const cachingMachines = (world: World) => machinesOf(world, { cachesWrites: true });
const powerOff = ({ runtime }: Simulation, machine = 'node1') =>
  runtime.transact((world) => injectFault(world, { kind: 'power', machine, action: 'off' }));
const fileOn = ({ world }: Simulation, path: string) => readFileIfThere(world.machines.node1 as Machine, path);
const lossesOf = ({ world }: Simulation) =>
  world.history.flatMap(({ kind, facts }) => (kind === 'files.lost' ? facts : []));

async function prepared(name: string): Promise<World> {
  const { simulation, run } = cachingMachines(await startWorld(name, 1));
  await run('node1', SET_UP);
  return simulation.closed();
}

async function cutAfter(world: World, command: string): Promise<Simulation> {
  const { simulation, attempt } = cachingMachines(world);
  await attempt('node1', command);
  powerOff(simulation);
  return simulation;
}

type Row = [command: string, files: Record<string, string | undefined>];

async function expectFiles(world: World, [command, files]: Row): Promise<void> {
  const simulation = await cutAfter(world, command);
  const found = Object.keys(files).map((name) => [name, fileOn(simulation, `/root/${name}`)]);
  expect(Object.fromEntries(found)).toStrictEqual(files);
}

describe('a power cut on the system disk', () => {
  let world: World;

  beforeAll(async () => {
    world = await prepared('ready');
  });

  it.each<Row>([
    ['echo new > new; echo more >> old', { new: undefined, old: 'old\n' }],
    ['sed -i s/old/new/ old; cp old copy', { old: 'old\n', copy: undefined }],
    ['mv old moved; rm -r d', { old: 'old\n', moved: undefined, 'd/kept': 'kept\n' }],
    ['echo more >> d/kept; mv d e; mkdir d; echo new > d/kept', { 'd/kept': 'kept\n', 'e/kept': undefined }],
    ['echo a > a; sleep 20; echo b > b; sleep 15', { a: 'a\n', b: undefined }],
    ['echo a > a; sync; echo b > b', { a: 'a\n', b: undefined }],
    ['echo a > a; echo b > b; echo more >> old; sync b', { a: '', b: 'b\n', old: 'old\n' }],
    ['echo a > a; mv old moved; echo b | dd of=b conv=fsync', { a: '', b: 'b\n', moved: 'old\n', old: undefined }],
    ['echo a > a; echo b > b; sync b; sync a', { a: 'a\n', b: 'b\n' }],
    ['sed -i s/old/new/ old; echo new > d/kept; sync d', { old: '', 'd/kept': 'new\n' }],
    ['echo a > a; sync -f /', { a: 'a\n' }],
    ['echo a > a; touch /run/x; sync /run/x; sync -f /run', { a: undefined }],
    ['echo a > a; echo b | dd of=/dev/null conv=fsync', { a: undefined }],
    ['echo a > a; echo s > /proc/sysrq-trigger; sleep 1', { a: 'a\n' }],
    ['echo a > a; echo b > /proc/sysrq-trigger; sleep 1', { a: undefined }],
    ['echo a > a; reboot -f', { a: 'a\n' }],
    ['echo a > a; reboot -nf', { a: undefined }],
    ['echo a > a; systemctl reboot; sleep 5', { a: 'a\n' }],
    ['echo a > a; ln a b', { a: 'a\n', b: 'a\n' }],
    ['ln old d/link; sync; mv d e', { 'e/kept': 'kept\n' }],
  ])('%s', (...row) => expectFiles(world, row));

  it('keeps what vi has written', async () => {
    const { simulation, wait } = cachingMachines(world);
    const terminal = new TerminalSession(simulation.processes, {
      machine: 'node1',
      columns: 80,
      rows: 24,
      output() {},
    });
    for (const keys of ['', 'vi a\r', 'inew\x1b', ':w\r']) {
      terminal.input(keys);
      await wait(2);
    }
    powerOff(simulation);

    expect(fileOn(simulation, '/root/a')).toBe('new\n');
  });

  it('keeps what administration tools wrote', async () => {
    const simulation = await cutAfter(world, 'echo "# note" >> /etc/passwd; useradd kim');
    expect(fileOn(simulation, '/etc/passwd')).toContain('kim:');
  });

  it('takes an unrelated file although a tool has rewritten an edited one', async () => {
    const simulation = await cutAfter(world, 'echo a > a; mv old moved; echo "# note" >> /etc/passwd; useradd kim');

    expect(fileOn(simulation, '/etc/passwd')).toContain('kim:');
    expect(fileOn(simulation, '/root/a')).toBeUndefined();
    expect(fileOn(simulation, '/root/moved')).toBe('old\n');
  });

  it('finds nothing committed while the machine was paused', async () => {
    const { simulation, run, wait } = cachingMachines(world);
    await run('node1', 'sed -i s/old/new/ old');
    await run('host', 'virsh suspend node1');
    await wait(31);
    await run('host', 'virsh destroy node1');

    expect(fileOn(simulation, '/root/old')).toBe('old\n');
  });

  it('keeps a fresh disk image whose file system was synced', async () => {
    const { simulation, run, wait } = cachingMachines(world);
    await run(
      'node1',
      'mkdir i; truncate -s 400M i/disk; mkfs.xfs -q i/disk; mount i/disk /mnt; echo a > /mnt/a; sync /mnt/a',
    );
    await run('host', 'virsh destroy node1; virsh start node1');
    await wait(60);

    expect(await run('node1', 'mount i/disk /mnt; cat /mnt/a')).toBe('a\n');
    expect(lossesOf(simulation)).toEqual([]);
  });

  it('is no part of a managed save', async () => {
    const { simulation, run, wait } = cachingMachines(world);
    await run('node1', 'echo a > a');
    await run('host', 'virsh managedsave node1; virsh start node1');
    await wait(10);

    expect(fileOn(simulation, '/root/a')).toBe('a\n');
    expect(lossesOf(simulation)).toEqual([]);
  });

  it('is reported once, with the latest file', async () => {
    expect(lossesOf(await cutAfter(world, 'echo a > a; echo more >> old'))).toEqual([{ path: '/root/old', others: 1 }]);
    expect(lossesOf(await cutAfter(world, 'echo a > a; rm a; echo a > /run/a; touch .viminfo'))).toEqual([]);
  });

  it.each(['chmod 600 old', 'chown nobody old', 'rm old'])('is reported when it undoes `%s`', async (command) => {
    expect(lossesOf(await cutAfter(world, command))).toEqual([{ path: '/root/old', others: 0 }]);
  });

  it('takes nothing in a test', async () => {
    const { simulation, run } = cachingMachines(world);
    await run('node1', 'echo a > a');
    const sandbox = new Sandbox(simulation.world);
    await sandbox.type({ machine: 'node1', command: 'echo b > b' });
    powerOff(sandbox);

    expect([fileOn(sandbox, '/root/a'), fileOn(sandbox, '/root/b')]).toEqual(['a\n', 'b\n']);
  });

  it('has the same effect after a reload', async () => {
    const { simulation, run } = cachingMachines(world);
    await run('node1', 'echo more >> old');

    expect(fileOn(await cutAfter(parseWorld(simulation.save()), 'true'), '/root/old')).toBe('old\n');
  });

  it('leaves a file as it was synced, whatever happened to others', async () => {
    const name = fc.constantFrom('a', 'b', 'd/a', 'e/a');
    const step = fc.oneof(
      name.map((file) => `echo $RANDOM >> ${file}`),
      name.map((file) => `echo $RANDOM > ${file}`),
      name.map((file) => `sync ${file}`),
      name.map((file) => `rm ${file}`),
      fc.tuple(name, name).map(([from, to]) => `mv ${from} ${to}`),
      fc.constantFrom('mkdir e', 'rm -r e', 'sleep 4', 'sleep 17'),
    );
    const steps = fc.array(step, { maxLength: 8 }).map((each) => [...each, 'true'].join('; '));

    await fc.assert(
      fc.property(steps, steps, async (before, after) => {
        const command = `${before}; mkdir -p d/s; echo saved > a; mv a d/s/f; sync d/s/f; ${after}`;
        expect(fileOn(await cutAfter(world, command), '/root/d/s/f')).toBe('saved\n');
      }),
      { seed: 1, numRuns: 60 },
    );
  });
});

describe('a power cut on ext4, which commits names after five seconds', () => {
  it.each<Row>([
    ['echo a > a; sleep 6; echo b > b', { a: '', b: undefined }],
    ['echo new > a; mv a old; sleep 6', { a: undefined, old: 'new\n' }],
    ['sed -i s/old/new/ old; sleep 6', { old: 'new\n' }],
    ['echo a > a; sleep 31', { a: 'a\n' }],
  ])('%s', async (...row) => expectFiles(await prepared('after-debian'), row));
});

describe('a power cut on a mounted volume', () => {
  it('is reported for the files that it took', async () => {
    const { simulation, run } = cachingMachines(await startWorld('san', 1));
    await run('node1', 'mkfs.xfs -q /dev/sdb; mount /dev/sdb /mnt; echo a > /mnt/a; echo b > /mnt/b; sync /mnt/b');
    powerOff(simulation);

    expect(lossesOf(simulation)).toEqual([{ path: '/mnt/a', others: 0 }]);
  });
});

describe('GFS2', () => {
  let mounted: World;
  let split: World;

  function cutOffNode2({ runtime }: Simulation): void {
    runtime.transact((world) => {
      injectFault(world, { kind: 'fence', machine: 'node2', state: 'fails' });
      for (const to of ['node1', 'node3']) injectFault(world, { kind: 'link', from: 'node2', to, cut: true });
    });
  }

  beforeAll(async () => {
    const { simulation, run, wait } = cachingMachines(await startWorld('after-locking', 1));
    await run('node1', 'mkfs.gfs2 -q -O -j3 -p lock_dlm -t trio:data /dev/sdb; mount /dev/sdb /mnt');
    await run('node1', 'mkdir /mnt/one; echo mine > /mnt/one/mine; echo both > /mnt/one/both; sync');
    await run('node2', 'mount /dev/sdb /mnt; mkdir /mnt/two; echo old > /mnt/two/theirs; sync; cat /mnt/one/both');
    await run('node1', 'ls /mnt');
    mounted = simulation.closed();

    cutOffNode2(simulation);
    await wait(20);
    split = simulation.closed();
  });

  it.each([
    ['cat one/mine one/both', false],
    ['echo more >> one/mine; sync', false],
    ['echo more | dd of=one/mine conv=fsync', false],
    ['chmod 600 one/mine', false],
    ['ls; ls -l one; df .; mkdir -p one; ! test -e one/none', false],
    ['echo more >> one/both', true],
    ['cat two/theirs', true],
    ['stat two/theirs', true],
    ['cd two', true],
    ['ls -l', true],
    ['find', true],
    ['touch one/new', true],
    ['cp /etc/hosts one', true],
    ['rm one/mine', true],
  ])('until a node is fenced, `%s` waits: %s', async (command, waits) => {
    const { attempt } = cachingMachines(split);
    const { status } = await attempt('node1', `cd /mnt; timeout 5 bash -c '${command}'`);

    expect(status).toBe(waits ? 124 : 0);
  });

  it('keeps what both sides have synced under their own locks, and nothing else of the fenced one', async () => {
    const { simulation, run } = cachingMachines(split);
    await run('node2', 'echo synced >> /mnt/two/theirs; sync');
    await run('node1', 'echo more >> /mnt/one/mine; sync');
    await run('node2', 'echo cached >> /mnt/two/theirs');
    powerOff(simulation, 'node2');

    expect(await run('node1', 'cat /mnt/two/theirs /mnt/one/mine')).toBe('old\nsynced\nmine\nmore\n');
  });

  it.each([
    ['true', 'old\n'],
    ['echo more >> /mnt/one/mine; sync', 'old\n'],
    ['cat /mnt/two/theirs', 'old\nnew\n'],
    ['sleep 31', 'old\nnew\n'],
  ])('after `%s` on node1, a power cut of node2 leaves %j', async (command, content) => {
    const { simulation, run } = cachingMachines(mounted);
    await run('node2', 'echo new >> /mnt/two/theirs');
    await run('node1', command);
    powerOff(simulation, 'node2');

    expect(await run('node1', 'cat /mnt/two/theirs')).toBe(content);
    expect(lossesOf(simulation)).toHaveLength(content === 'old\n' ? 1 : 0);
  });

  it.each(['cat /mnt/two/theirs', 'sync'])('voids no trial with `%s`', async (command) => {
    const { simulation, run } = cachingMachines(mounted);
    await run('node1', 'echo a > /root/a');
    const before = simulation.world;
    await run('node1', command);
    const after = simulation.world;
    const cachesOf = ({ machines: { node1 } }: World) => [node1?.unsynced, node1?.dlm];

    expect(cachesOf(after)).not.toEqual(cachesOf(before));
    expect(appliesTo(before, after)).toBe(true);
    expect(hasChanged(before, before, after)).toBe(false);
  });

  it('makes a writer wait whose open file another node has read since', async () => {
    const { simulation, run, wait } = cachingMachines(mounted);
    await run('node1', '(exec >> /mnt/one/mine; sleep 30; echo late; touch /run/done) &> /dev/null &');
    await run('node2', 'sleep 1; cat /mnt/one/mine');
    cutOffNode2(simulation);
    await wait(40);

    expect(fileOn(simulation, '/run/done')).toBeUndefined();

    simulation.runtime.transact((world) => injectFault(world, { kind: 'fence', machine: 'node2', state: 'works' }));
    await run('node1', 'pcs stonith fence node2; sleep 10; test -e /run/done');
  });
});
