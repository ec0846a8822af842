import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { baselineOf, forkOf } from '../../src/analysis/stress/baseline';
import { isInconclusive } from '../../src/analysis/stress/conclusion';
import { runScenario, type ScenarioResult } from '../../src/analysis/stress/run';
import { type FaultKind, scenariosOf } from '../../src/analysis/stress/scenarios';
import type { PromisedFault } from '../../src/lab/format/promise-schema';
import { judgePromise } from '../../src/lab/grading/promises';
import { promiseOf } from '../../src/lab/grading/testing';
import { startWorld } from '../../src/lab/worlds/worlds';
import type { World } from '../../src/world/world';

/** What someone may have done on one node. Some of it is harmless, and some shows only in one situation. */
const CHANGES = [
  'true',
  'pcs resource defaults update resource-stickiness=100',
  'pcs cluster config update totem token=30000',
  'pcs cluster config update totem token=3600000',
  'pcs property set stonith-enabled=false',
  'pcs property set no-quorum-policy=ignore',
  'pcs property set transition-delay=20min',
  'pcs resource update website op monitor interval=1h',
  'firewall-cmd --permanent --remove-service=http',
  'firewall-cmd --permanent --remove-service=high-availability',
  'echo Nonsense >> /etc/httpd/conf/httpd.conf',
  'systemctl enable httpd',
  'echo "rm -f /root/.ssh/id_* /etc/cluster/fence_xvm.key" >> /etc/rc.d/rc.local; chmod +x /etc/rc.d/rc.local',
];
const WORLDS = ['after-practice-pair', 'after-practice-qdevice', 'after-mirror-service', 'after-practice-san'];
const KINDS = ['power-off', 'freeze', 'panic', 'reboot', 'standby', 'kill', 'corosync', 'split', 'restart'] as const;

type RareKind = Exclude<PromisedFault, (typeof KINDS)[number]>;
type Line = readonly [machine: string, command: string];

interface FragileCluster {
  readonly start: string;
  readonly setup: readonly Line[];
  /** It has only one of what fails. The stress test lists that as a single point of failure, apart from its findings. */
  readonly hasNoSpare?: true;
}

const NO_FENCING: Line = ['node1', 'pcs property set stonith-enabled=false'];
const LAST_VOTES: FragileCluster = { start: 'after-practice-qdevice', setup: [['node1', 'pcs cluster stop node2']] };
const PAIR = ['node1', 'node2'];
const SAN = [...PAIR, 'node3', 'node4'];

const on = (machines: readonly string[], command: string) => machines.map((machine): Line => [machine, command]);
const addCables = (machines: readonly string[], network: string) =>
  machines.map(
    (machine): Line => ['host', `virsh attach-interface ${machine} network ${network} --model virtio --live --config`],
  );
const addAddresses = (machines: readonly string[], subnet: string) =>
  on(
    machines,
    `nmcli con add type ethernet ifname eth2 ipv4.method manual ipv4.addresses ${subnet}.1$(hostname -s | cut -c5)0/24`,
  );

const BLOCKED_SECOND_LINK: readonly Line[] = [
  ...addCables(PAIR, 'storage'),
  ...addAddresses(PAIR, '192.168.100'),
  ...on(PAIR, 'firewall-cmd --zone=drop --change-interface=eth2'),
  ['node1', 'pcs cluster link add node1=192.168.100.110 node2=192.168.100.120'],
];
const UNMONITORED_BONDS: readonly Line[] = [
  ...addCables(PAIR, 'internal'),
  ['node1', 'pcs cluster stop --all'],
  ...on(PAIR, 'nmcli con delete eth1'),
  ...on(
    PAIR,
    'nmcli con add type bond ifname bond0 con-name bond0 bond.options mode=active-backup,miimon=0 ipv4.method manual ipv4.addresses 192.168.90.1$(hostname -s | cut -c5)0/24',
  ),
  ...on(PAIR, 'for port in eth1 eth2; do nmcli con add type ethernet ifname $port master bond0; done'),
  ['node1', 'pcs cluster start --all --wait; sleep 60'],
];
const PATHS_WITHOUT_MULTIPATH: readonly Line[] = [
  ...addCables(SAN, 'storage'),
  ...addAddresses(SAN, '192.168.100'),
  ...on(SAN.slice(0, -1), 'iscsiadm -m discovery -t st -p 192.168.100.140; iscsiadm -m node -p 192.168.100.140 -l'),
];

/** The other kinds break a promise in too few clusters for chance to find one, so each has clusters of its own. */
const FRAGILE: Record<RareKind, readonly [FragileCluster, ...FragileCluster[]]> = {
  isolate: [{ start: 'after-practice-pair', setup: [NO_FENCING] }],
  link: [{ start: 'after-practice-pair', setup: [...BLOCKED_SECOND_LINK, NO_FENCING] }, LAST_VOTES],
  uplink: [
    { start: 'after-practice-pair', setup: [], hasNoSpare: true },
    { start: 'after-practice-pair', setup: UNMONITORED_BONDS },
  ],
  'storage-path': [
    { start: 'after-practice-san', setup: [], hasNoSpare: true },
    { start: 'after-practice-san', setup: PATHS_WITHOUT_MULTIPATH },
  ],
  'quorum-device': [LAST_VOTES],
};

/** The review doesn't count, so that no rule can hide a missing fault. */
async function someScenario(world: World, holds: (result: ScenarioResult) => boolean, kinds?: readonly FaultKind[]) {
  const baseline = await baselineOf(world);
  for (const scenario of scenariosOf(baseline, { kinds, review: false }))
    if (holds(await runScenario(baseline, scenario, { explain: false }))) return true;
  return false;
}

const isReported = (result: ScenarioResult) => result.findings.length > 0 || isInconclusive([result]);

async function clusterAfter(start: string, lines: readonly Line[]): Promise<World> {
  const sandbox = forkOf(await startWorld(start, 1));
  for (const [machine, command] of lines)
    expect(await sandbox.type({ machine, command }), command).toMatchObject({ status: 0 });
  return sandbox.world;
}

function judgeUnder(kind: PromisedFault, start: string, world: World) {
  const address = '192.168.90.200';
  const keepsWrites = WORLDS.indexOf(start) >= 2 ? address : undefined;
  // The stress test reports an outage's length, and sets it no limit below its own five minutes.
  const promise = promiseOf({ served: address, oneHolder: address, keepsWrites, under: [kind], within: 300 });
  return judgePromise(promise, world, false);
}

const ENABLE = 'pcs cluster enable --all';
const from = <Text extends string>(...texts: Text[]) => fc.constantFrom(...texts);

test('whatever breaks a promise is a finding of the stress test, or not judged', { timeout: 900_000 }, async () => {
  let broken = 0;
  const trials = [from(...WORLDS), from(...CHANGES), from('node1', 'node2'), from(...KINDS)] as const;
  const property = fc.property(...trials, async (start, change, machine, kind) => {
    const world = await clusterAfter(start, [
      [machine, ENABLE],
      [machine, change],
    ]);
    const { isWorse, detail } = await judgeUnder(kind, start, world);
    if (!isWorse) return;
    broken++;
    expect(await someScenario(world, isReported), detail.en).toBe(true);
  });
  await fc.assert(property, { seed: 1, numRuns: 16, endOnFailure: true });
  expect(broken).toBeGreaterThan(4);
});

const RARE_CASES = (Object.keys(FRAGILE) as RareKind[]).flatMap((kind) =>
  FRAGILE[kind].map((cluster) => ({ kind, ...cluster })),
);

test.for(RARE_CASES)(
  'what breaks a promise under $kind is reported by the stress test ($start, case %#)',
  { timeout: 900_000 },
  async ({ kind, start, setup, hasNoSpare }) => {
    let broken = 0;
    const isListed = (result: ScenarioResult) =>
      isReported(result) || (hasNoSpare === true && result.singlePoints.length > 0);
    const property = fc.property(from(...CHANGES), async (change) => {
      const world = await clusterAfter(start, [...setup, ['node1', ENABLE], ['node1', change]]);
      const { isWorse, detail } = await judgeUnder(kind, start, world);
      if (!isWorse) return;
      // A promise also fails if there is nothing to try it on, which would say nothing about this kind.
      if (detail.en.includes('This happened in the test ')) broken++;
      // A promise is tried again after a restart of all machines, which may be what breaks it.
      expect(await someScenario(world, isListed, [kind, 'cold-restart']), detail.en).toBe(true);
    });
    await fc.assert(property, { seed: 1, numRuns: 4, examples: [['true']], endOnFailure: true });
    expect(broken).toBeGreaterThan(0);
  },
);
