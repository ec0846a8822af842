import { expect, test } from 'vitest';
import { watchRun } from '../../../src/engine/retry/retry';
import type { RunView } from '../../../src/engine/retry/retry-view';
import { RELEASE_ONLY } from '../../../src/kernel/test-runs';
import { compareAccounts, downtimeAt } from '../../../src/views/account/account-view';
import { practise } from './learner';

const waitOf = ({ account, end }: RunView) => downtimeAt(account, end)?.ms ?? Number.NaN;

test('a fencing delay makes the client wait that much longer, and the learner’s cluster stays as it is', () =>
  practise('trio', async ({ engine, type, retry }) => {
    await engine.fault({ kind: 'power', machine: 'node1', action: 'crash' });
    await type('node2', 'sleep 30');
    expect(await retry()).toEqual({ kind: 'unchanged' });

    await type('node2', 'pcs stonith update kvm pcmk_delay_base=7s');
    const { count } = engine.persistence.checkpoints;
    const result = await retry();
    if (result.kind !== 'compared') return expect.fail(JSON.stringify(result));
    const { changes, before, after } = result;
    expect(changes).toEqual(['pcmk_delay_base=7s']);
    for (const run of [before, after])
      expect(run.account).toMatchObject({ fencings: [{ target: 'node1', state: 'done' }], outcome: 'recovered' });
    expect((waitOf(after) - waitOf(before)) / 1000).toBeCloseTo(7, 0);
    expect(engine.persistence.checkpoints.count).toBe(count);

    await watchRun(engine, 'after');
    expect(engine.labSession.playback?.view.title?.en).toBe('After the change');
  }));

test('a typed fault is repeated with a longer token', RELEASE_ONLY, () =>
  practise('trio', async ({ type, retry }) => {
    await type('host', 'virsh destroy node1');
    await type('host', 'sleep 90');
    await type('node2', 'pcs cluster config update totem token=10000');
    const result = await retry();
    if (result.kind !== 'compared') return expect.fail(JSON.stringify(result));
    expect(result.changes).toContain('token: 10000');
    expect(waitOf(result.after)).toBeGreaterThan(waitOf(result.before) + 7000);
  }),
);

test('a split without fencing is shown to run the service twice', RELEASE_ONLY, () =>
  practise('san', async ({ engine, type, retry }) => {
    for (const to of ['node2', 'node3']) await engine.fault({ kind: 'link', from: 'node1', to, cut: true });
    await type('node2', 'sleep 30; pcs property set stonith-enabled=false no-quorum-policy=ignore');
    const result = await retry();
    if (result.kind !== 'compared') return expect.fail(JSON.stringify(result));
    expect(result.before).toMatchObject({ hasWritten: true, account: { harms: [], fencings: [{ target: 'node1' }] } });
    expect(result.after.account).toMatchObject({ fencings: [], outcome: 'harmed' });
    expect(result.before.costs?.lost).toBe(0);
    expect(result.before.costs?.waitedMs).toBeGreaterThan(0);
    expect(result.after.costs?.lost).toBeGreaterThan(0);
  }),
);

test('a fence race that was typed in two lines ends better than the same split without fencing', () =>
  practise('pair', async ({ type, retry }) => {
    await type('node1', 'sleep 1');
    await type('node1', 'iptables -A INPUT -i eth1 -j DROP');
    await type('node1', 'iptables -A OUTPUT -o eth1 -j DROP');
    await type('node1', 'sleep 20');
    await type('node1', 'pcs property set stonith-enabled=false');

    const result = await retry();
    if (result.kind !== 'compared') return expect.fail(JSON.stringify(result));
    expect(result.fault).toBe('node1# iptables -A INPUT -i eth1 -j DROP');
    expect(result.before.account.fencings).toMatchObject([{ target: 'node2', state: 'done' }]);
    expect(result.after.account.outcome).toBe('harmed');
    expect(compareAccounts(result.before.account, result.after.account)).toBeGreaterThan(0);
  }));

test('a line that disables fencing and then cuts the link is repeated with fencing', () =>
  practise('pair', async ({ type, retry }) => {
    await type('node1', 'pcs property set stonith-enabled=false && sleep 3; iptables -A INPUT -p udp -j DROP');
    await type('node1', 'sleep 20');
    await type('node1', 'pcs property set stonith-enabled=true');

    expect(await retry()).toMatchObject({
      changes: ['stonith-enabled=true'],
      before: { account: { outcome: 'harmed' } },
      after: { account: { harms: [], fencings: [{ state: 'done' }] } },
    });
  }));

const FENCE_ON_FAILURE = 'pcs resource update website op monitor interval=10s on-fail=fence';

test('commands that only look are not taken for the fault', () =>
  practise('trio', async ({ type, retry }) => {
    await type('node1', 'sleep 1');
    await type('node1', 'pkill -9 httpd');
    await type('node2', 'sleep 20');
    await type('node2', 'clear; date; pcs status | grep -E "Started|DC"; curl -sS -m2 192.168.90.200');
    await type('node2', `clear; ${FENCE_ON_FAILURE}`);
    await type('node2', 'sleep 60');

    expect(await retry()).toMatchObject({
      fault: 'node1# pkill -9 httpd',
      changes: [expect.stringContaining('on-fail=fence')],
      before: { account: { outcome: 'recovered', fencings: [] } },
      after: { account: { fencings: [{ target: 'node1' }] } },
    });
  }));

test('a replay that does not reproduce the fault gives no verdict', () =>
  practise('trio', async ({ type, retry }) => {
    await type('node1', 'sleep 1');
    await type('node1', 'pkill -9 httpd');
    await type('node2', 'sleep 20');
    await type('node2', `touch /tmp/note; ${FENCE_ON_FAILURE}`);
    await type('node2', 'sleep 60');

    expect(await retry()).toEqual({ kind: 'unreproduced', fault: 'node2# touch /tmp/note' });
  }));
