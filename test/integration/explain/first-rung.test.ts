import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { firstRung } from '../../../src/explain/ladder';
import { lookAt } from '../../../src/explain/seen/look';
import { RELEASE_ONLY } from '../../../src/kernel/test-runs';
import type { Check } from '../../../src/lab/format/model';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';

async function opened(id: string) {
  const loaded = await labCatalogue().load(id);
  const world = await loaded.start(1);
  return { lab: loaded.variantFor(world), world };
}

test.for([
  ['iscsi', 'machines.node2.initiator.name in', { machine: 'node4', text: 'targetcli ls' }],
  ['priority-fencing', "'priority'", { machine: 'node1', text: 'pcs config' }],
  ['first-cluster', "'192.168.90.200' in machines[n].addresses", { machine: 'node1', text: 'pcs status --full' }],
  ['third-vote', "property('no-quorum-policy')", { machine: expect.any(String), text: 'pcs config' }],
] as const)('in %s, the command shows what the check reads', RELEASE_ONLY, async ([id, part, look]) => {
  const { lab, world } = await opened(id);
  const check = lab.goals.flatMap(({ checks }) => checks).find(({ expression }) => expression?.includes(part));
  expect(await lookAt(check as Check, { reason: { ko: '', en: '' } }, world)).toEqual(look);
});

test('of two hints that fit, the one about the failing machine is given', RELEASE_ONLY, async () => {
  const { lab, world } = await opened('second-link');
  const sandbox = new Sandbox(world);
  const command =
    'nmcli con add type ethernet ifname eth2 con-name hb ipv4.method manual ipv4.addresses 192.168.110.110/24';
  await sandbox.type({ machine: 'node1', command });
  await sandbox.wait(5_000);
  expect((await firstRung(lab, sandbox.world, 'addresses')).text.en).toContain('on node2');
});

test('a check that fails on several machines names them all', RELEASE_ONLY, async () => {
  const { lab, world } = await opened('iscsi');
  const sandbox = new Sandbox(world);
  for (const [machine, name] of Object.entries({ node1: 'a', node2: 'b', node3: 'b', node4: 'c' }))
    await sandbox.type({
      machine,
      command: `dnf -y install iscsi-initiator-utils; echo InitiatorName=iqn.2023-02.com.example:${name} > /etc/iscsi/initiatorname.iscsi`,
    });
  expect((await firstRung({ ...lab, hints: [] }, sandbox.world, 'acls')).text.en).toMatch(
    /node2 is missing or not unique\. Same for node3\. .*`cat \/etc\/iscsi\/initiatorname\.iscsi`/,
  );
});
