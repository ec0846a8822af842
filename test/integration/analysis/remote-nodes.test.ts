import { expect, test } from 'vitest';
import { membershipCauses } from '../../../src/analysis/diagnosis/membership';
import { baselineOf, forkOf } from '../../../src/analysis/stress/baseline';
import { runScenario } from '../../../src/analysis/stress/run';
import { type Scenario, scenariosOf } from '../../../src/analysis/stress/scenarios';
import { afterRestart } from '../../../src/lab/grading/promises/situations';
import { typed } from '../../../src/lab/grading/testing';
import { situationOf } from '../../../src/lab/prover/situation';
import { startWorld } from '../../../src/lab/worlds/worlds';
import type { Machine } from '../../../src/world/machine';
import type { World } from '../../../src/world/world';

async function withRemoteNode(): Promise<World> {
  const sandbox = forkOf(await startWorld('after-practice-trio', 1));
  for (const [machine, command] of [
    ['node1', 'pcs cluster node remove node3'],
    ['node3', 'dnf -y --enablerepo=highavailability install pacemaker-remote'],
    ['node1', 'pcs cluster node add-remote node3 reconnect_interval=600 && pcs cluster enable --all'],
    ['node1', 'pcs resource create job ocf:heartbeat:Dummy && pcs constraint location job prefers node3 && sleep 60'],
  ] as const)
    expect(await sandbox.type({ machine, command })).toMatchObject({ status: 0 });
  return sandbox.world;
}

test('verdicts see what runs on a remote node, and miss no corosync there', async () => {
  const world = await withRemoteNode();
  expect(situationOf(world, world).en).toMatch(/online: node1 node2 node3;.*job on node3/);
  expect(membershipCauses(world, world.machines.node3 as Machine)).toEqual([]);
});

test("a promise's restart doesn't start a remote node as a full member", async () => {
  const { failure } = await afterRestart(await baselineOf(await withRemoteNode()));
  expect(failure).toBeNull();
});

test('the stress test reboots a remote node, and starts no cluster on it', async () => {
  const baseline = await baselineOf(await typed(await withRemoteNode(), 'systemctl disable pacemaker_remote', 'node3'));
  const scenario = scenariosOf(baseline, { kinds: ['reboot'] }).find(({ id }) => id === 'reboot:node3') as Scenario;
  const { findings, story } = await runScenario(baseline, scenario, { explain: false });
  expect(findings).toContainEqual(expect.objectContaining({ kind: 'not-rejoined', machine: 'node3' }));
  expect(story.map(({ text }) => text.en)).toContain('systemctl start pacemaker_remote is typed on node3');
});
