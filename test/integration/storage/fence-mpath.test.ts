// A node is fenced only when no device has its key, and unfenced only when every device has it.
import { beforeAll, expect, test } from 'vitest';
import type { World } from '../../../src/world/world';
import { startOf } from '../../examples/starts';
import { INSTALL, machinesOf } from '../machines';

const FIRST = '/dev/mapper/mpatha';
const SECOND = '/dev/mapper/mpathb';
const BOTH = [FIRST, SECOND];

const agent = (action: string, key: number, devices = BOTH) =>
  `fence_mpath -o ${action} -k ${key} -d ${devices.join()}`;

/** Only node1 has registered its key. */
let reserved: World;

beforeAll(async () => {
  const { simulation, run, onBoth } = machinesOf(await startOf('san'));
  await onBoth(`${INSTALL} fence-agents-mpath; mpathconf --enable --find_multipaths n --with_multipathd y; sleep 2`);
  for (const key of [1, 2])
    await run(`node${key}`, `sed -i 's/^defaults {/&\\n reservation_key 0x${key}/' /etc/multipath.conf`);
  await run('node1', agent('on', 1));
  reserved = simulation.closed();
});

test.each<[action: string, before: string[], machine: string, answer: string, after: string[]]>([
  ['off', BOTH, 'node1', 'Powered OFF', []],
  ['off', [FIRST], 'node1', 'Powered OFF', []],
  ['off', [SECOND], 'node1', 'Powered OFF', []],
  ['off', [], 'node1', 'Already OFF', []],
  ['on', [], 'node2', 'Powered ON', BOTH],
  ['on', [FIRST], 'node2', 'Powered ON', BOTH],
])("%s, with node2's key on %j", async (action, before, machine, answer, after) => {
  const { run } = machinesOf(reserved);
  for (const device of before) await run('node2', agent('on', 2, [device]));

  expect(await run(machine, agent(action, 2))).toBe(`Success: ${answer}\n`);
  for (const device of BOTH) {
    const keys = await run('node1', `mpathpersist -i -k ${device}`);
    expect(/^ +0x2$/m.test(keys), device).toBe(after.includes(device));
  }
});
