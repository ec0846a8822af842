import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { experiment } from '../../../src/analysis/diagnosis/experiment';
import { Refusals } from '../../../src/engine/feeds/refusals';
import { everydayIf, RELEASE_ONLY } from '../../../src/kernel/test-runs';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { runProgram } from '../../../src/shell/command';
import type { Program } from '../../../src/shell/process';
import type { World } from '../../../src/world/world';
import { startOf } from '../../examples/starts';
import { machinesOf } from '../machines';
import { SCENARIOS, type Scenario, type Slip } from './refusal-slips';

const parts = (line: string) => line.split('# ') as [machine: string, command: string];

/** A fork of a world whose refusals are kept as the engine keeps them. */
function watched(world: World) {
  const { simulation, run, attempt } = machinesOf(world);
  const { runtime, processes } = simulation;
  let hasLoaded = false;
  const refusals = new Refusals(
    () => {
      hasLoaded = true;
    },
    (error) => {
      throw error;
    },
  );
  refusals.watch(runtime);

  return {
    runtime,
    attempt,
    async prepare(...lines: readonly string[]) {
      for (const line of lines) await run(...parts(line));
      await runtime.run(runtime.world.now + 5000);
    },
    type(typed: string) {
      const [machine, line] = parts(typed);
      const shell: Program = (process) => {
        runtime.begin('command.typed', machine, { line });
        return process.run(['bash', '-c', line]);
      };
      return runProgram(processes, shell, ['bash'], { machine, limit: 600_000 });
    },
    async shown() {
      do {
        hasLoaded = false;
        refusals.viewsOf(runtime.world);
        await vi.dynamicImportSettled();
      } while (hasLoaded);
      return refusals.viewsOf(runtime.world);
    },
  };
}

async function worldOf({ start, setup = [] }: Scenario): Promise<World> {
  const world = await (start.startsWith('after-') ? startWorld(start, 1) : startOf(start));
  const { prepare, runtime } = watched({ ...world, enforcesLabels: true });
  await prepare(...setup);
  return runtime.world;
}

/** Makes the slips, and repairs them one by one as they are shown. */
async function repairInTurn(world: World, attempt: string, slips: readonly Slip[]): Promise<void> {
  const { prepare, type, shown, runtime } = watched(world);
  await prepare(...slips.map(({ make }) => make).reverse());

  for (const { hop, machine, subject, make, repair } of slips) {
    expect((await type(attempt)).status, make).not.toBe(0);
    const [refusal] = await shown();
    expect(refusal?.stop, make).toMatchObject({ hop, machine, subject: expect.stringContaining(subject) });
    if (!refusal) return;
    expect(refusal.passed.map((each) => each.hop)).not.toContain(hop);

    const look = await experiment(runtime.world, { machine: refusal.look.machine, text: refusal.look.command });
    expect(look?.stderr, refusal.look.command).not.toMatch(/not simulated|command not found|usage|unrecognized/i);

    await prepare(repair);
    expect(
      (await shown()).map(({ id }) => id),
      repair,
    ).not.toContain(refusal.id);
  }

  expect(await type(attempt)).toMatchObject({ status: 0 });
}

for (const [seed, [title, scenario]] of Object.entries(SCENARIOS).entries())
  test(
    `${title} shows the first hop that is broken, until it is repaired`,
    everydayIf(scenario.start === 'san'),
    async () => {
      const world = await worldOf(scenario);
      const all = [...scenario.slips];
      const property = fc.property(fc.subarray(all, { minLength: 1 }), (slips) =>
        repairInTurn(world, scenario.attempt, slips),
      );
      await fc.assert(property, { seed, numRuns: 4, examples: [[all]], endOnFailure: true });
    },
  );

test(
  'a migration over TCP stops at the port of libvirtd, and one that succeeds shows nothing',
  RELEASE_ONLY,
  async () => {
    const { type, shown } = watched(await startWorld('after-guest', 1));
    await type('node1# virsh migrate --live shop qemu+tcp://node2/system');
    expect(await shown()).toMatchObject([{ stop: { hop: 'firewall', machine: 'node2', subject: '16509/tcp' } }]);

    expect(await type('node1# virsh migrate --live shop qemu+ssh://node2/system')).toMatchObject({ status: 0 });
    expect(await shown()).toEqual([]);
  },
);

test('the hops before the refusal are listed, and an iscsid with an old name is pointed out', async () => {
  const { prepare, type, shown } = watched(await startOf('san'));
  const rename = (edit: string) => `node1# sed -i s/${edit}/ /etc/iscsi/initiatorname.iscsi`;
  await prepare('node1# iscsiadm -m node -u', rename('node1/nod1'), 'node1# systemctl restart iscsid');
  await type('node1# iscsiadm -m node -l');
  const [refusal] = await shown();
  expect(refusal?.passed.map(({ hop, machine }) => `${hop} ${machine}`)).toEqual([
    'route node1',
    'link node1',
    'address node4',
    'firewall node4',
    'listener node4',
    'target node4',
  ]);
  expect(refusal?.stop.text.en).toContain('The closest match is iqn.2023-02.com.example:node1.init.');

  await prepare(rename('nod1/node1'));
  expect((await shown())[0]?.stop.text.en).toContain('iscsid reads that file only when it starts');
});

test.each([
  ['node3# ping -c 1 192.168.90.110', 'route'],
  ['node1# ping -c 1 192.168.90.130', 'link'],
])('%s blames the machine whose address is on the wrong interface', async (attempt, hop) => {
  const { prepare, type, shown } = watched(await startOf('ready'));
  await prepare('node3# nmcli con down eth1; ip address add 192.168.90.130/24 dev eth0');
  await type(attempt);
  expect((await shown())[0]?.stop).toMatchObject({ hop, machine: 'node3' });
});

const NFS = [
  'node1# dnf -y install nfs-utils',
  'node4# dnf -y install nfs-utils; systemctl start nfs-server; firewall-cmd --add-service=nfs',
  'node4# echo "/srv 10.0.0.0/8(rw)" > /etc/exports',
];

test.each([
  ['curl 192.168.90.140', /only after a reload\.$/, ['node4# firewall-cmd --permanent --add-service=http']],
  ['curl 192.168.90.140', /in the zone public\.$/, ['node4# dnf -y install httpd; systemctl start httpd']],
  ['iscsiadm -m discovery -t st -p 192.168.90.130', /Nothing on node3 listens/, []],
  ['iscsiadm -m node -T iqn.2023-02.com.example:block -l', /The closest match is \S+:blocks\./, []],
  ['mount 192.168.90.140:/srv /mnt', /hasn't been applied/, NFS],
  ['mount 192.168.90.140:/srv /mnt', /It is exported to 10.0.0.0\/8/, [...NFS, 'node4# exportfs -r']],
])('the refusal of %s says %s', async (attempt, advice, setup) => {
  const { prepare, type, shown } = watched(await startOf('san'));
  await prepare(...setup);
  await type(`node1# ${attempt}`);
  expect((await shown())[0]?.stop.text.en).toMatch(advice);
});

test("a typed attempt comes before the daemons', a script's is not shown, and a correction replaces a typo", async () => {
  const { prepare, attempt, type, shown } = watched(await startOf('san'));
  const kinds = async () => (await shown()).map((each) => each.attempt);
  await type('node1# ping -c 1 nod2');
  await attempt('node1', 'curl nowhere');
  expect(await kinds()).toEqual(['ping']);

  await prepare('node4# targetcli clearconfig confirm=true');
  expect((await kinds()).slice(0, 2)).toEqual(['ping', 'iscsi-login']);
  expect((await shown()).slice(0, 2).map(({ isTyped }) => isTyped)).toEqual([true, false]);

  await prepare('node4# targetcli restoreconfig');
  await type('node1# ping -c 1 node2.example.com');
  expect(await kinds()).toEqual([]);
});

test("a node's failure to unfence itself is shown until the device is corrected", RELEASE_ONLY, async () => {
  const { prepare, shown } = watched(await startOf('scsi'));
  await prepare('node1# pcs stonith create s fence_scsi devices=/dev/sdz pcmk_host_check=none meta provides=unfencing');
  expect((await shown())[0]).toMatchObject({ attempt: 'unfencing', stop: { hop: 'device', subject: '/dev/sdz' } });

  await prepare('node1# pcs stonith update s devices=/dev/sdb; sleep 20');
  expect(await shown()).toEqual([]);
});

test(
  'a corrected device takes away the refusals of its test by hand and of its running agent',
  RELEASE_ONLY,
  async () => {
    const { prepare, type, shown, runtime } = watched(await startWorld('after-practice-trio', 1));
    await prepare('host# echo root:lighthouse | chpasswd', 'host# virsh destroy node3');
    await type('node1# fence_virsh --ip=192.168.122.1 --username=root --password=centos --action=list');
    await runtime.run(runtime.world.now + 10_000);
    expect((await shown()).map(({ attempt }) => attempt)).toEqual(['ssh', 'fencing']);

    await prepare('node1# pcs stonith update kvm password=lighthouse');
    for (let second = 0; second < 30; second++) {
      expect(await shown()).toEqual([]);
      await runtime.run(runtime.world.now + 1000);
    }
  },
);

test('watching changes neither the world nor the number of steps', async () => {
  const play = async (isWatched: boolean) => {
    const { type, shown, runtime } = watched(await startOf('san'));
    if (!isWatched) runtime.onAttempt = undefined;
    await type('node1# iscsiadm -m node -u; iscsiadm -m node -l; mount /dev/sdb /mnt; vgchange -ay vg; curl node2');
    if (isWatched) expect(await shown()).toHaveLength(3);
    await type('node1# sleep 60');
    return JSON.stringify([runtime.steps, runtime.world]);
  };
  expect((await play(true)) === (await play(false))).toBe(true);
});

test.each([
  ['node1# uptime', 10_000, true],
  ['node3# uptime', 10_000, true],
  ['node1# uptime', 0, undefined],
  ['node2# firewall-cmd --state', 10_000, undefined],
])('whether the user has moved on from a refusal with %s after %d ms', async (line, pause, isEarlier) => {
  const { type, shown, runtime } = watched(await startOf('san'));
  await type('node1# curl node2:81');
  await runtime.run(runtime.world.now + pause);
  const [refusal] = await shown();
  expect(refusal?.stop.machine).toBe('node2');
  expect(refusal?.isEarlier).toBeUndefined();

  await type(line);
  expect((await shown()).map((each) => [each.id, each.isEarlier])).toEqual([[refusal?.id, isEarlier]]);
});
