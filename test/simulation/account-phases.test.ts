import { expect, test } from 'vitest';
import { sceneViewOf } from '../../src/engine/feeds/scene-view';
import { groupByPartition } from '../../src/pages/shared/state/cluster';
import { outcomeOf } from '../../src/pages/student/faults/outcome';
import { headlineOf } from '../../src/pages/student/topology/statements/details';
import { captionOf } from '../../src/pages/student/topology/statements/narration';
import { type Account, compareAccounts, lengthOf, withHarm } from '../../src/views/account/account-view';
import { accountsOf } from '../../src/views/account/accounts';
import { type Mishap, practiceRun } from './account-runs';

const CRASH: Mishap = { kind: 'power', machine: 'node1', action: 'crash' };
const FENCING_FAILS: Mishap = { kind: 'fence', machine: 'node1', state: 'fails' };
const on = (machine: string, command: string): Mishap => ({ machine, command });

/** A number is a wait, in seconds. */
async function after(...steps: (Mishap | number)[]) {
  const run = await practiceRun('pair');
  for (const step of steps) await (typeof step === 'number' ? run.wait(step) : run.cause(step));

  const account = run.accounts().at(-1) as Account;
  const phases = account.phases.map(({ name, to }) => (to === null ? `${name}…` : name)).join(' ');
  return { account, phases, world: run.runtime.world };
}

test('the start of a fence device is no recovery', async () => {
  const { phases, account } = await after({ ...FENCING_FAILS, machine: 'node2' }, { ...CRASH, machine: 'node2' }, 200);
  expect([phases, account.outcome]).toEqual(['token membership unfenced…', 'unprotected']);
});

test.each([
  ['pcs stonith confirm node1 --force', 'recovery', 'recovered'],
  ['pcs property set stonith-enabled=false', 'takeover', 'unprotected'],
])('after a failed fencing, %s leads to a %s', async (line, last, outcome) => {
  const { phases, account } = await after(FENCING_FAILS, CRASH, 200, on('node2', line), 10);
  expect([phases, account.outcome]).toEqual([`token membership unfenced ${last}`, outcome]);
});

test('a manual fencing is over when it fails', async () => {
  expect((await after(FENCING_FAILS, on('node2', 'pcs stonith fence node1'), 5)).phases).toBe('unfenced');
});

test.each([
  ['killall -9 httpd', 'detection recovery'],
  ['ip address del 192.168.90.200/24 dev eth1', 'detection recovery'],
  ['firewall-cmd --remove-service=http', 'down…'],
  ['killall -9 corosync', 'token membership fencing recovery'],
  ['iptables -A INPUT -p udp -j DROP; iptables -A OUTPUT -p udp -j DROP', 'token membership fencing'],
])('the typed fault %s is told from the lines around it', async (line, expected) => {
  const { account, phases } = await after(on('node1', 'pgrep httpd'), on('node1', line), on('node2', 'uptime'), 30);
  expect([account.fault?.facts.line, phases]).toEqual([line, expected]);
});

test('what the administrator restarts afterwards is no part of an account, and supersedes it', async () => {
  const { account } = await after(CRASH, 20);
  const later = await after(CRASH, 20, on('node2', 'pcs resource restart web'), 5);
  expect(later.account).toEqual({ ...account, isSuperseded: true });
});

test('after a reload the phases are known, and the outage is not', async () => {
  const { account, world } = await after(CRASH, 20);
  expect(accountsOf({ ...world }, []).at(-1)).toMatchObject({
    phases: account.phases,
    outages: null,
    outcome: 'unknown',
  });
});

test('a quick recovery that loses a write is worse than none at all', async () => {
  const quick = (await after(CRASH, 20)).account;
  const stuck = (await after(FENCING_FAILS, CRASH, 20)).account;
  const lossy = withHarm(quick, { kind: 'lost-writes', subject: 'web', count: 1, from: quick.from, to: null });
  expect([quick, lossy, stuck].sort(compareAccounts)).toEqual([lossy, stuck, quick]);
});

test('a failover without fencing is quicker, and no better', async () => {
  const fenced = (await after(CRASH, 20)).account;
  const unfenced = (await after(on('node1', 'pcs property set stonith-enabled=false'), 2, CRASH, 20)).account;
  expect(unfenced.outcome).toBe('unprotected');
  expect(compareAccounts(fenced, unfenced)).toBeGreaterThan(0);
});

test('a planned move that goes wrong has its outage', async () => {
  const { account } = await after(on('node2', 'echo Bad >> /etc/httpd/conf/httpd.conf; pcs node standby node1'), 60);
  expect(account).toMatchObject({ outcome: 'down', down: ['web'] });
});

test('a service has not moved if it still runs on its old node, or has never left its own', async () => {
  const movedFrom = async (...steps: (Mishap | number)[]) => {
    const { account } = await after(on('node1', 'pcs property set stonith-enabled=false'), 2, ...steps);
    return account.failovers[0]?.from;
  };
  expect(await movedFrom(CRASH, 20)).toBe('node1');
  expect(await movedFrom(on('node1', 'killall -9 corosync'), 20)).toBeUndefined();
  expect(await movedFrom({ kind: 'split', island: ['node1'] }, 20, { ...CRASH, machine: 'node2' }, 5)).toBeUndefined();
});

test('an address that still answers without corosync is no outage', async () => {
  const { account } = await after(on('node1', 'pcs resource delete website'), 5, on('node1', 'killall -9 corosync'), 5);
  expect(account.outages).toEqual([]);
});

test.each([
  [
    [on('node1', 'pcs stonith update fence pcmk_delay_base=9'), 5, CRASH, 10],
    /node1 is being fenced/,
    /^node2 first waits/,
  ],
  [[FENCING_FAILS, CRASH, 200], /^Fencing node1 failed/, /^node2 (first )?waits/],
])('the headline names a fencing, and the caption only adds to it (%#)', async (steps, title, caption) => {
  const view = sceneViewOf((await after(...steps)).world);
  expect(headlineOf(view, 'en').title).toMatch(title);
  expect(captionOf(view, 'en')[0]?.text).toMatch(caption);
});

test('the caption repeats neither the headline’s fencing nor the client’s outage', async () => {
  const view = sceneViewOf((await after(CRASH, 16)).world);
  const caption = captionOf(view, 'en').map(({ text }) => text);

  expect(headlineOf(view, 'en').title).toMatch(/node1 was fenced/);
  expect(view.clients[0]?.lastOutage).not.toBeNull();
  expect(caption.join(' ')).not.toMatch(/fenced|waited/);
});

test.each<[string, (Mishap | number)[], object]>([
  ['a node that is back has not kept its quorum', [CRASH, 60], { quorate: ['node2'], fenced: ['node1'] }],
  ['a dead node whose fencing fails is not fenced', [FENCING_FAILS, CRASH, 20], { fenced: [] }],
  ['only the loser of a race is fenced', [{ kind: 'split', island: ['node1'] }, 20], { fenced: ['node2'] }],
])('a prediction is held against the account: %s', async (_, steps, outcome) => {
  const before = sceneViewOf((await practiceRun('pair')).runtime.world);
  expect(outcomeOf(before, sceneViewOf((await after(...steps)).world))).toMatchObject(outcome);
});

test('time in maintenance mode is no part of the fencing', async () => {
  const maintenance = (value: boolean) => on('node2', `pcs property set maintenance-mode=${value}`);
  const { account, phases, world } = await after(maintenance(true), 2, CRASH, 25, maintenance(false), 15);
  const fencing = account.phases.find(({ name }) => name === 'fencing');

  expect(phases).toBe('token membership down fencing recovery');
  expect(fencing && lengthOf(fencing, world.now)).toBeLessThan(10_000);
});

test('a fencing that is confirmed while it is pending does not shrink when it fails', async () => {
  const steps = [FENCING_FAILS, CRASH, 35, on('node2', 'pcs stonith confirm node1 --force')];
  const soon = await after(...steps, 10);
  const later = await after(...steps, 120);

  expect([soon.phases, later.phases]).toEqual(['token membership fencing…', 'token membership unfenced recovery']);
  expect(later.account.phases[2]?.to).toBeGreaterThan(soon.world.now);
});

/** The view each time that the next pending event has run. */
async function* viewsAfter(cluster: string, mishap: Mishap, seconds: number) {
  const { runtime, cause, accounts } = await practiceRun(cluster);
  await cause(mishap);

  const end = runtime.world.now + seconds * 1000;
  while (runtime.world.now < end) {
    await runtime.run(Math.min(end, ...runtime.world.queue.map(({ time }) => time)));
    const account = accounts().at(-1) ?? null;
    yield { ...sceneViewOf(runtime.world), account };
  }
}

test('a majority keeps its quorum while a fenced node rejoins', async () => {
  const votes: number[] = [];
  for await (const view of viewsAfter('trio', on('node2', 'pcs stonith fence node1'), 5)) {
    const [main] = groupByPartition(view).partitions;
    expect(main?.belief.quorate).toBe(true);
    if (main && main.belief.votes !== votes.at(-1)) votes.push(main.belief.votes);
  }

  expect(votes).toEqual([2, 3]);
});

test('clients are said to have had no outage only once the fencing is done', async () => {
  const states = new Set<string | undefined>();
  for await (const view of viewsAfter('pair', { kind: 'split', island: ['node1'] }, 20))
    if (captionOf(view, 'en').some(({ text }) => text.includes('stayed up')))
      states.add(view.account?.fencings[0]?.state);

  expect([...states]).toEqual(['done']);
});
