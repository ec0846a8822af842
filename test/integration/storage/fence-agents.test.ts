// The expectations come from the agents' manual pages and sbd(8). Each case has several disks or targets that differ.

import { beforeAll, describe, expect, test } from 'vitest';
import type { World } from '../../../src/world/world';
import { startOf } from '../../examples/starts';
import { INSTALL, machinesOf } from '../machines';

const FIRST = '/dev/sdb';
const SECOND = '/dev/sdc';
const BOTH = [FIRST, SECOND];
let installed: World;

beforeAll(async () => {
  const { simulation, run } = machinesOf(await startOf('san'));
  await run('node1', `${INSTALL} fence-agents-scsi fence-agents-sbd fence-agents-heuristics-ping sbd`);
  await run('node2', `${INSTALL} fence-agents-scsi`);
  installed = simulation.closed();
});

describe('fence_scsi', () => {
  const agent = (action: string, key: number, disks = BOTH) => `fence_scsi -o ${action} -k ${key} -d ${disks.join()}`;
  const CHECK = '/usr/share/cluster/fence_scsi_check';
  /** node1 holds both disks with the key 21, which begins like node2's key 2. */
  let unfenced: World;

  beforeAll(async () => {
    const { simulation, run } = machinesOf(installed);
    await run('node1', agent('on', 21));
    await run('node2', `${CHECK} && ${agent('on', 2)} --aptpl`);
    unfenced = simulation.closed();
  });

  test.each(BOTH)('a node that has lost only %s is not fenced yet', async (disk) => {
    const { run, attempt } = machinesOf(unfenced);
    await run('node1', agent('off', 2, [disk]));
    await run('node2', CHECK);
    expect(await run('node1', agent('off', 2))).toBe('Success: Powered OFF\n');
    expect((await attempt('node2', CHECK)).status).toBe(2);
  });

  test('fails if one disk has no reservation to keep the victim out', async () => {
    const { run, refusal } = machinesOf(unfenced);
    await run('node1', `sg_persist -o -L -T 5 -K 21 ${SECOND}`);
    expect(await refusal('node1', agent('off', 2))).toContain('Failed to verify 1 device(s)');
  });

  test('--aptpl makes the keys persistent', () => {
    expect(unfenced.machines.node4?.lio?.backstores.filter(({ reservations }) => reservations.persistent)).toHaveLength(
      2,
    );
  });
});

describe('sbd', () => {
  /** Only the first two disks have a slot for the victim. */
  let allocated: World;

  beforeAll(async () => {
    const { simulation, run } = machinesOf(installed);
    await run(
      'node1',
      `sbd -d ${FIRST} -d ${SECOND} -d /dev/sdd -4 20 create && sbd -d ${FIRST} -d ${SECOND} allocate victim`,
    );
    allocated = simulation.closed();
  });

  test.each([
    ['sdd sdb sdc', 0],
    ['sdb sdd', 1],
    ['sdb sdd nosuch', 1],
  ])('a message needs most of %s, and takes msgwait', async (names, status) => {
    const { simulation, attempt } = machinesOf(allocated);
    const disks = names.split(' ').map((name) => `/dev/${name}`);
    const result = await attempt('node1', `fence_sbd --devices=${disks.join()} -n victim -m cycle --retry-on=0`);
    expect([result.status, Math.floor((simulation.world.now - allocated.now) / 1000)]).toEqual([status, 20]);
  });

  test('off and on are written to every disk', async () => {
    const { run } = machinesOf(allocated);
    for (const [action, message] of [
      ['off', 'off'],
      ['on', 'clear'],
    ]) {
      await run('node1', `fence_sbd --devices=${BOTH.join()} -n victim -o ${action}`);
      expect(await run('node1', `sbd -d ${FIRST} -d ${SECOND} list | cut -f3`)).toBe(`${message}\n${message}\n`);
    }
  });
});

test.each([
  ['node2', '-o off --ping-good-count=2', 0],
  ['node2,nosuch', '-o off', 1],
  ['node2,nosuch', '-o reboot', 1],
  ['node2,nosuch', '-o off --ping-maxfail=1', 0],
  ['nosuch', '-o on', 0],
])('fence_heuristics_ping of %s with %s ends with %i', async (targets, options, status) => {
  const result = await machinesOf(installed).attempt(
    'node1',
    `fence_heuristics_ping --ping-count=2 --ping-targets=${targets} ${options}`,
  );
  expect(result.status, result.stderr).toBe(status);
});
