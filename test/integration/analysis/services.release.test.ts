import { describe, expect, test } from 'vitest';
import { afterRecheck } from '../../../src/analysis/causes/cases';
import { recheck } from '../../../src/analysis/causes/recheck';
import { reviewCluster } from '../../../src/analysis/review';
import { baselineOf } from '../../../src/analysis/stress/baseline';
import { conclusionOf } from '../../../src/analysis/stress/conclusion';
import { unprotectedDependencies } from '../../../src/analysis/stress/dependencies';
import { runScenario } from '../../../src/analysis/stress/run';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { after as afterTyping, resultOf } from '../stress-runs';

describe('an iSCSI target on DRBD', () => {
  const IQN = 'iqn.2024-01.com.example:san';
  const target = () =>
    afterTyping(
      startWorld('after-mirror-service', 1),
      'node1,node2# dnf -y install targetcli; firewall-cmd --permanent --add-service=iscsi-target; firewall-cmd --reload',
      'node1# pcs resource delete web',
      'node1# pcs cluster cib san.xml',
      `node1# pcs -f san.xml resource create target iSCSITarget implementation=lio-t iqn=${IQN} portals=192.168.90.200:3260 allowed_initiators=iqn.2024-01.com.example:client incoming_username=app incoming_password=secret --group san`,
      `node1# pcs -f san.xml resource create lun iSCSILogicalUnit implementation=lio-t target_iqn=${IQN} lun=1 path=$(drbdadm sh-dev r0) --group san`,
      'node1# pcs -f san.xml resource create portal IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group san',
      'node1# pcs -f san.xml constraint colocation add san with Promoted data-clone',
      'node1# pcs -f san.xml constraint order promote data-clone then start san id=mirror-first',
      'node1# pcs cluster cib-push san.xml --config --wait',
    );

  test('keeps the confirmed writes of an initiator with CHAP', async () => {
    const world = await target();
    expect(JSON.stringify((await resultOf(world, 'baseline')).limits)).not.toContain('could not be tried');
    expect(await resultOf(world, 'power-off:node1')).toMatchObject({
      verdict: 'passed',
      outages: expect.arrayContaining([expect.objectContaining({ service: 'san' })]),
    });
  });

  test('may start before the address of its portal', async () => {
    expect(unprotectedDependencies(await baselineOf(await target()))).toEqual([]);
  });

  test('must be ordered after the mirror', async () => {
    const world = await afterTyping(target(), 'node1# pcs constraint delete mirror-first');
    expect(reviewCluster(world).findings.map(({ rule }) => rule)).toContain('storage-not-ordered');
  });
});

test('an address that can only be pinged is not judged', async () => {
  const world = await afterTyping(startWorld('after-keepalived', 1), 'node1,node2# systemctl disable --now httpd');
  const result = await resultOf(world, 'baseline');

  expect(result.verdict).toBe('unjudged');
  expect(conclusionOf([result], 0).en).toMatch(/^192.168.90.200 is not judged(?!.*No weakness)/);
});

test('a cure that destroys the failover is withdrawn', async () => {
  const world = await afterTyping(
    startWorld('after-replicated-db', 1),
    'node1# pcs constraint colocation remove vip db-clone; pcs constraint colocation add vip with db-clone',
  );
  const baseline = await baselineOf(world);
  const failover = { id: 'power-off:node1', faults: [{ kind: 'power-off', machine: 'node1' }] } as const;
  const earlier = [await runScenario(baseline, failover, { explain: false })];
  const commands = [{ machine: 'node1', text: 'pcs constraint colocation add db-clone with vip' }];

  const rechecked = await recheck(baseline, { commands, earlier, share: { index: 0, count: 1 } });
  const cause = afterRecheck({ kind: 'unprotected-dependency', text: { ko: '', en: '' }, commands }, [rechecked]);
  expect(cause).toMatchObject({ commands: undefined, sideEffect: { scenario: failover.id } });
});
