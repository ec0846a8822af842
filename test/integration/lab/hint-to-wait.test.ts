import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { afterTyping } from '../../../src/lab/grading/advice';
import { nextHint } from '../../../src/lab/grading/hints';
import { aftermath, play } from '../../../src/lab/prover/play';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';
import type { World } from '../../../src/world/world';

const WAIT = /Wait until that is over. If time is paused, resume it./;
const REBOOTS_AFTER_BOOT = `[Service]
ExecStart=/bin/bash -c 'sleep 40; reboot'
[Install]
WantedBy=multi-user.target`;

async function after(world: World, machine: string, command: string): Promise<World> {
  const sandbox = new Sandbox(world);
  await sandbox.type({ machine, command });
  return sandbox.world;
}

test('during a failover the hint is to wait, and only then to power the node on', async () => {
  const loaded = await labCatalogue().load('first-cluster');
  const { lab } = loaded;
  const steps = lab.solutions[0]?.steps ?? [];
  const building = steps.slice(
    0,
    steps.findIndex(({ command }) => command.includes('virsh destroy')),
  );
  const built = await aftermath((await play(lab, await loaded.start(1), building)).at(-1) as World);
  expect((await nextHint(lab, built, 'survived'))?.command?.text).toBe('virsh destroy node1');

  const cut = await after(built, 'host', 'virsh destroy node1');
  const advice = await nextHint(lab, cut, 'survived');
  expect(advice?.nudge.en).toMatch(WAIT);
  expect(advice?.command).toEqual({ machine: 'node2', text: expect.stringMatching(/^sleep \d+$/) });

  const rested = await afterTyping(lab, cut, advice?.command ?? { machine: '', text: '' });
  expect((await nextHint(lab, rested, 'back'))?.command?.text).toContain('virsh start node1');

  const booting = await after(rested, 'host', 'virsh start node1');
  expect((await nextHint(lab, booting, 'back'))?.nudge.en).toMatch(WAIT);
});

test('a cluster that never comes to rest gets the hint for its goal', async () => {
  const loaded = await labCatalogue().load('first-cluster');
  const rebooting = await after(
    await loaded.start(1),
    'node3',
    `echo "${REBOOTS_AFTER_BOOT}" > /etc/systemd/system/restless.service; systemctl enable restless; reboot`,
  );
  const advice = await nextHint(loaded.lab, rebooting, 'together');

  expect(advice?.nudge.en).toEqual(expect.not.stringMatching(WAIT));
  expect(advice?.ladder?.goal).toBe('together');
});
