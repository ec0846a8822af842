import { expect, test } from 'vitest';
import { attribute } from '../../../src/analysis/causes/attribution';
import { diagnose } from '../../../src/analysis/diagnosis';
import { type Baseline, baselineOf } from '../../../src/analysis/stress/baseline';
import { Fork } from '../../../src/analysis/stress/fork';
import { limitsOf } from '../../../src/analysis/stress/limits';
import { playScenario } from '../../../src/analysis/stress/play';
import { runScenario } from '../../../src/analysis/stress/run';
import { type Scenario, scenariosOf } from '../../../src/analysis/stress/scenarios';
import { drawn } from '../../../src/drills/site';
import type { Fault } from '../../../src/faults/fault';
import { planRehearsal } from '../../../src/incidents/rehearsal/plan';
import { rehearsalWorld } from '../../../src/incidents/rehearsal/world';
import { seedRandom } from '../../../src/kernel/random';
import { mustRun } from '../../../src/lab/worlds/san';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';

async function pair(command = 'true'): Promise<Baseline> {
  const simulation = Simulation.ofFork(await startWorld('after-replicated-db', 1));
  await mustRun(simulation, 'node1', command);
  return baselineOf(simulation.world);
}

const SPLIT: Fault = { kind: 'link', from: 'node1', to: 'node2', cut: true };
const FAULTS = ['node1', 'node2'].flatMap((machine): Fault[] => [
  ...(['off', 'reset', 'freeze', 'reboot'] as const).map((action): Fault => ({ kind: 'power', machine, action })),
  { kind: 'link', from: machine, cut: true },
  { kind: 'process', machine, resource: 'db', action: 'kill' },
  { kind: 'process', machine, name: 'corosync', action: 'kill' },
  SPLIT,
]);
/** The standby wins a fence race, which is the dangerous way round. */
const STANDBY_WINS = "pcs stonith update fence pcmk_delay_base='node1:0s;node2:5s'";
const ASYNC = `pcs node standby node2 --wait && pcs resource update db rep_mode=async && sleep 60 && pcs node unstandby node2 && sleep 30`;
const PSQL = 'psql -h 192.168.90.200 -U postgres shop -Atc';

/** Whenever the judge's client writes, psql places an order too, so that there is a count that owes nothing to the judge. */
async function ordersDuring(baseline: Baseline, fault: Fault, seed: number) {
  const fork = new Fork({ ...baseline, world: { ...baseline.world, random: seedRandom(seed) } });
  const type = (command: string) => fork.sandbox.type({ machine: 'host', command });
  const faultAt = 1 + (drawn(seed, 'moment') % 3);
  for (let order = 0; order < 12; order++) {
    if (order === faultAt) expect(fork.inject(fault)).toBe(true);
    fork.write();
    await type(`(${PSQL} "INSERT INTO orders (item) VALUES ('${order}')" && echo ${order} >> confirmed) &>/dev/null &`);
    await fork.sandbox.wait(200 + (drawn(seed, `pause ${order}`) % 4000));
  }
  fork.inject({ kind: 'heal' });
  await fork.sandbox.wait(150_000);
  const [symptom] = fork.write().symptomsOf('db-clone', { isUp: false, mayInterrupt: true });
  const { status, stdout, stderr } = await type(`${PSQL} 'SELECT item FROM orders'`);
  const confirmed = (await type('cat confirmed')).stdout.trim().split('\n');
  expect(status, `${JSON.stringify(fault)} ${stderr}`).toBe(0);
  expect(confirmed).toContain('0');
  const missing = confirmed.filter((item) => !stdout.split('\n').includes(item)).length;
  return { missing, reported: symptom?.kind === 'lost-writes' ? symptom.lost : 0 };
}

test.each(['true', STANDBY_WINS])(
  'with synchronous replication and fencing, no single fault loses an order: %s',
  async (change) => {
    const baseline = await pair(change);
    for (const [at, fault] of FAULTS.entries())
      expect(await ordersDuring(baseline, fault, drawn(at, change)), JSON.stringify(fault)).toEqual({
        missing: 0,
        reported: 0,
      });
  },
);

test.each([
  ['synchronous replication', `${STANDBY_WINS} && ${ASYNC}`],
  [
    'synchronous commit in one database',
    `${STANDBY_WINS} && ${PSQL} 'ALTER DATABASE shop SET synchronous_commit = local'`,
  ],
  ['fencing', 'pcs property set stonith-enabled=false'],
])('without %s, the loss that is reported equals the missing rows', async (_, change) => {
  const baseline = await pair(change);
  let total = 0;
  for (const [seed, fault] of [SPLIT, SPLIT, SPLIT, SPLIT, ...FAULTS.slice(0, 2)].entries()) {
    const { missing, reported } = await ordersDuring(baseline, fault, seed);
    expect(reported, `seed ${seed}`).toBe(missing);
    total += missing;
  }
  expect(total).toBeGreaterThan(0);
});

test('without fencing, the stress test reports two primaries after a split', async () => {
  const baseline = await pair('pcs property set stonith-enabled=false');
  const [split] = scenariosOf(baseline, { kinds: ['split'] }).filter(({ faults }) => faults.length > 0);
  expect(split && (await playScenario(baseline, split)).symptoms).toContainEqual({
    kind: 'active-twice',
    isPromoted: true,
    what: 'db',
    machines: ['node1', 'node2'],
  });
});

test('a rehearsal runs the database itself, and so sees what asynchronous replication loses', async () => {
  const symptomsIn = async ({ world }: Baseline) => {
    const { stdout: cib } = await Simulation.ofFork(world).command('node1', 'cibadmin -Q');
    const plan = planRehearsal({ cib, time: world.epoch + world.now, corosyncConf: null });
    expect(Object.keys(plan.agents)).not.toContain('ocf:heartbeat:pgsql');
    const copy = await baselineOf(await rehearsalWorld(plan, 1));
    expect(copy.world.history.filter(({ kind }) => kind === 'resource.failed')).toEqual([]);
    expect(limitsOf(copy).map(({ en }) => en)).toContainEqual(expect.stringContaining('writes to PostgreSQL'));
    const [split] = scenariosOf(copy, { kinds: ['split'] }).filter(({ faults }) => faults.length > 0);
    return split && (await playScenario(copy, split)).symptoms.map(({ kind }) => kind);
  };
  expect(await symptomsIn(await pair(STANDBY_WINS))).toEqual([]);
  expect(await symptomsIn(await pair(`${STANDBY_WINS} && ${ASYNC}`))).toEqual(['lost-writes']);
});

test('the stress test rebuilds a rebooted primary, and a rehearsal follows the new one', async () => {
  const baseline = await pair();
  const reboot = scenariosOf(baseline).find(({ id }) => id === 'reboot:node1');
  expect(reboot && (await playScenario(baseline, reboot)).symptoms).toEqual([]);

  const rebuild = "su - postgres -c 'rm -r data tmp/PGSQL.lock; pg_basebackup -h node2 -D data'; pcs resource cleanup";
  const { world } = await pair(`pkill -9 postgres; sleep 30; ${rebuild}`);
  const { stdout: cib } = await Simulation.ofFork(world).command('node1', 'cibadmin -Q');
  const copy = await rehearsalWorld(planRehearsal({ cib, time: world.epoch + world.now, corosyncConf: null }), 1);
  const look = `sleep 20; su - postgres -c "psql -Atc 'SELECT application_name, sync_state FROM pg_stat_replication'"`;
  expect((await Simulation.ofFork(copy).command('node2', look)).stdout).toBe('node1|sync\n');
});

async function explained(baseline: Baseline, id: string) {
  const result = await runScenario(baseline, scenariosOf(baseline).find((each) => each.id === id) as Scenario);
  return { ...result, causes: (await attribute(baseline, result)).flat() };
}

test('a standby that will not wait for commits is found once it is the primary, and cured', async () => {
  const id = 'second-fault:node1:service';
  expect((await explained(await pair(), id)).verdict).toBe('passed');
  const lax = "psql -h node2 -U postgres -c 'ALTER SYSTEM SET synchronous_commit = off' -c 'SELECT pg_reload_conf()'";
  const { findings, causes, story } = await explained(await pair(lax), id);
  const afterMs = story.find(({ text }) => text.en === 'node2 freezes')?.ms;
  expect(findings).toMatchObject([{ kind: 'lost-writes', afterMs }]);
  expect(causes).toMatchObject([{ kind: 'unreplicated-commits', machine: 'node2', proof: { isReplay: true } }]);
});

test('asynchronous replication gets a proved cure', async () => {
  const { findings, causes } = await explained(
    await pair(`${ASYNC} && pcs resource cleanup && pcs resource meta db migration-threshold=1`),
    'power-off:node1',
  );
  expect(findings[0]?.text.en).toContain('at the last instant before the fault');
  expect(causes).toMatchObject([
    { commands: [{ text: expect.stringContaining('rep_mode=sync') }], proof: { isReplay: true } },
  ]);
});

test('a former primary is rebuilt even if only root may write beside its data', async () => {
  expect(
    (await explained(await pair('chown root: /var/lib/pgsql; chmod 755 /var/lib/pgsql'), 'reboot:node1')).findings,
  ).toEqual([]);
});

test('a frozen standby is not promoted when its primary dies', async () => {
  const fork = new Fork(await pair());
  fork.inject(
    { kind: 'power', machine: 'node2', action: 'freeze' },
    { kind: 'process', machine: 'node1', resource: 'db', action: 'kill' },
  );
  expect(await fork.until(({ machines }) => machines.node2?.power !== 'paused')).toBe(true);
  expect(
    fork.observer.entries.filter(({ kind, machine }) => machine === 'node2' && kind.startsWith('resource.')),
  ).toEqual([]);
  await fork.settle();
  expect(fork.isWell()).toBe(true);
});

test('when every copy is locked out, the diagnosis says which lock to remove, and that works', async () => {
  const fork = new Fork(await pair());
  for (const machine of ['node1', 'node2']) {
    fork.inject({ kind: 'process', machine, resource: 'db', action: 'kill' });
    await fork.sandbox.wait(30_000);
  }
  const cause = (await diagnose(fork.world, { kind: 'resource', resource: 'db' })).find(
    ({ kind }) => kind === 'former-primary',
  );
  expect(cause?.cure?.en).toContain('LATEST');
  expect(cause?.commands).toBeUndefined();
  await fork.sandbox.type({ machine: 'node2', command: 'rm /var/lib/pgsql/tmp/PGSQL.lock; pcs resource cleanup db' });
  await fork.settle();
  expect(fork.isWell()).toBe(true);
});

test('a standby that dies just before its promotion is restarted and promoted after the notify timeout', async () => {
  const fork = new Fork(await pair());
  const statusAfter = async (ms: number) => {
    await fork.sandbox.wait(ms);
    return (await Simulation.ofFork(fork.sandbox.world).command('node2', 'crm_mon -1f')).stdout;
  };
  fork.inject({ kind: 'power', machine: 'node1', action: 'freeze' });
  await fork.sandbox.wait(8600);
  fork.inject({ kind: 'process', machine: 'node2', resource: 'db', action: 'kill' });
  expect(await statusAfter(80_000)).not.toContain('db promote');
  const status = await statusAfter(70_000);
  expect(status).toMatch(/Promoted: \[ node2 \].*fail-count=1 .*db promote on node2 returned 'error'/s);
  expect(status).not.toContain('notify');
});
