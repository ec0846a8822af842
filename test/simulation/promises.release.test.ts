import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readLab } from '../../src/lab/format/read-lab';
import { restarted } from '../../src/lab/grading/restart';
import { runTrial } from '../../src/lab/grading/trial';
import { startWorld } from '../../src/lab/worlds/worlds';
import { Sandbox } from '../../src/simulation/scripts/sandbox';

/** What a student may have done on one of two equal nodes. */
const CHANGES = [
  ['true', 'passed'],
  ['pcs resource defaults update resource-stickiness=100', 'passed'],
  ['pcs constraint location web prefers $(crm_node -n)=50', 'passed'],
  ['firewall-cmd --permanent --remove-service=http', 'failed'],
  ['echo Nonsense >> /etc/httpd/conf/httpd.conf', 'failed'],
] as const;

const labUnder = (kind: string) =>
  readLab(null, {
    'lab.yaml': `id: roles
title: Roles
world: after-practice-pair
machines: [node1]
goals: [{id: any, text: Any, succeeds: node1# true}]
promises: [{served: web, oneHolder: web, under: [${kind}]}]`,
    'en.md': '-',
    'solution.sh': 'node1# true\n',
  });

async function clusterWith(command: string, machine: string, holder: string) {
  const sandbox = new Sandbox(await startWorld('after-practice-pair', 1));
  await sandbox.type({
    machine,
    command: `pcs cluster enable --all; crm_resource -r web --move -N ${holder}; sleep 20; crm_resource -r web --clear`,
  });
  expect((await sandbox.type({ machine, command })).status).toBe(0);
  return sandbox.world;
}

for (const [seed, [command, verdict]] of CHANGES.entries())
  test(`neither swapped roles nor a reboot change the verdict after: ${command}`, { timeout: 900_000 }, async () => {
    const node = fc.constantFrom('node1', 'node2');
    const other = (name: string) => (name === 'node1' ? 'node2' : 'node1');
    const kinds = fc.constantFrom('power-off', 'freeze', 'kill', 'standby', 'reboot', 'split');

    const property = fc.property(kinds, node, node, async (kind, machine, holder) => {
      const world = await clusterWith(command, machine, holder);
      const variants = [
        world,
        await clusterWith(command, machine, other(holder)),
        await clusterWith(command, other(machine), other(holder)),
        await restarted(world),
      ];
      for (const variant of variants) {
        const result = await runTrial(labUnder(kind).exam[0]!, variant);
        expect(result.verdict, result.detail.en).toBe(verdict);
      }
    });
    await fc.assert(property, { seed, numRuns: 2, endOnFailure: true });
  });
