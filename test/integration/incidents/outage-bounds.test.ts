/** What is said of an outage whose beginning the logs don't show. */
import { expect, test } from 'vitest';
import { log, summaryOf } from './written-logs';

test('the loss of a node is not called its first sign, since the token went missing before', async () => {
  const rows = `
    0 corosync [TOTEM ] A processor failed, forming new configuration.
    2 corosync [TOTEM ] A new membership (10.0.0.1:412) was formed. Members left: 2
    2 crmd Node b state is now lost
    3 pengine Cluster node b will be fenced: peer is no longer part of the cluster
    3 pengine * Move vip ( b -> a )
    15 stonith-ng Operation reboot of b by a for crmd.1@a.4a1b22c0: OK
    16 crmd Result of start operation for vip on a: 0 (ok)`;

  expect(await summaryOf(log('a', rows))).toContain('Its node was known to be gone by 10:00:02.');
});

test('an outage with only a lower bound has no longer time to explain', async () => {
  const rows = `
    0 pacemaker-attrd Setting shutdown[b]: (unset) -> 1709287200
    0 pacemaker-schedulerd Scheduling shutdown of node b
    0 pacemaker-schedulerd Actions: Move web ( b -> a )
    0 pacemaker-controld Initiating stop operation web_stop_0 on b
    3 pacemaker-controld Initiating start operation web_start_0 locally on a
    5 pacemaker-controld Result of start operation for web on a: ok
    6 corosync [TOTEM ] A new membership (1.60) was formed. Members left: 2
    6 pacemaker-controld Node b state is now lost`;

  const account = await summaryOf(log('a', rows));

  expect(account).toContain('web was down for at least');
  expect(account).not.toContain('The longer time');
});

test('a node whose fencing takes long is known to be gone only once that has succeeded', async () => {
  const fenced = log(
    'a',
    `0 pacemaker-controld Result of start operation for vip on a: ok
    20 pacemaker-schedulerd Cluster node a will be fenced: web failed there`,
  );
  const other = log(
    'b',
    `160 pacemaker-fenced Operation 'reboot' targeting a by b for pacemaker-controld.1@b: OK (complete)
    165 pacemaker-controld Result of start operation for vip on b: ok`,
  );

  expect(await summaryOf(fenced, other)).toContain('Its node was known to be gone by 10:02:40.');
});
