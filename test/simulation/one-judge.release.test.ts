import fc from 'fast-check';
import { expect, test } from 'vitest';
import { baselineOf, forkOf } from '../../src/analysis/stress/baseline';
import { isInconclusive } from '../../src/analysis/stress/conclusion';
import { runScenario } from '../../src/analysis/stress/run';
import { scenariosOf } from '../../src/analysis/stress/scenarios';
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
const KINDS = ['power-off', 'freeze', 'panic', 'reboot', 'standby', 'kill', 'corosync', 'split', 'restart'];

/** Whether a scenario has a finding or is not judged. The review doesn't count, so that no rule can hide a missing fault. */
async function isReported(world: World): Promise<boolean> {
  const baseline = await baselineOf(world);
  for (const scenario of scenariosOf(baseline, { review: false })) {
    const result = await runScenario(baseline, scenario, { explain: false });
    if (result.findings.length > 0 || isInconclusive([result])) return true;
  }
  return false;
}

test('whatever breaks a promise is a finding of the stress test, or not judged', { timeout: 900_000 }, async () => {
  let broken = 0;
  const from = (...texts: string[]) => fc.constantFrom(...texts);
  const trials = [from(...WORLDS), from(...CHANGES), from('node1', 'node2'), from(...KINDS)] as const;
  const property = fc.asyncProperty(...trials, async (start, command, machine, kind) => {
    const sandbox = forkOf(await startWorld(start, 1));
    await sandbox.type({ machine, command: 'pcs cluster enable --all' });
    expect(await sandbox.type({ machine, command })).toMatchObject({ status: 0 });

    const address = '192.168.90.200';
    const keepsWrites = WORLDS.indexOf(start) >= 2 ? address : undefined;
    // The stress test reports an outage's length, and sets it no limit below its own five minutes.
    const promise = promiseOf({ served: address, oneHolder: address, keepsWrites, under: [kind], within: 300 });
    const { isWorse, detail } = await judgePromise(promise, sandbox.world, false);
    if (!isWorse) return;
    broken++;
    expect(await isReported(sandbox.world), detail.en).toBe(true);
  });
  await fc.assert(property, { seed: 1, numRuns: 16, endOnFailure: true });
  expect(broken).toBeGreaterThan(4);
});
