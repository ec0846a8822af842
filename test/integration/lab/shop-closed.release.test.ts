/** A finished shop may be closed for a moment. Its hints must not take it for an unfinished one. */
import { describe, expect, test } from 'vitest';
import { memoize } from '../../../src/kernel/memoize';
import { afterTyping } from '../../../src/lab/grading/advice';
import { unmetVisibleGoals } from '../../../src/lab/grading/goals';
import { hintFor, LAST_HINT_STEP } from '../../../src/lab/grading/hints';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';
import type { World } from '../../../src/world/world';
import { built, scriptOf, shop } from './shop-designs';

const { lab } = shop;
const HINTS_MAX = 8;

/** Only the disks of the finished design have this order, so node1's system disk can't stand in for them. */
const LATE_ORDER = '2001-book';

const finished = memoize((file: string) =>
  built(`${scriptOf(file)}\nwait# 60\nhost# curl -fsS -d item=${LATE_ORDER} 192.168.90.200`),
);

/** Whatever deletes or adds a part of the design, or runs the shop beside its cluster. */
const REBUILDS =
  /pcs (resource|constraint|stonith) (delete|remove|create|location)|systemctl enable|nmcli|mkfs|wipefs|--force/;

async function followHints(closed: World): Promise<{ world: World; typed: string }> {
  const typed: string[] = [];
  let world = closed;

  while (typed.length < HINTS_MAX && (await unmetVisibleGoals(lab, world)).length > 0) {
    const command = (await hintFor(lab, world, 'dark-room', LAST_HINT_STEP))?.type;
    if (!command) break;

    typed.push(command.text);
    world = await afterTyping(lab, world, command);
  }

  return { world, typed: typed.join('\n') };
}

const ordersIn = async (world: World) =>
  (await new Sandbox(world).type({ machine: 'host', command: 'curl -sm 3 192.168.90.200' })).stdout;

const FAILED_STARTS =
  'node1# for n in node2 node1; do crm_attribute -t status -N $n -n fail-count-web#start_0 -v INFINITY; done; sleep 30';

describe.each(['solution.sh', 'solution-san.sh', 'solution-replication.sh'])('%s', (file) => {
  test.each([
    ['its group is disabled', 'node1# pcs resource disable shop --wait'],
    ['its web server is disabled', 'node1# pcs resource disable web --wait'],
    ['its cluster is stopped', 'node1# pcs cluster stop --all'],
    ['its cluster is starting', 'node1# pcs cluster stop --all; pcs cluster start --all'],
    ['its starts have failed', FAILED_STARTS],
    ['it is failing over', 'host# virsh destroy node1; sleep 5'],
    ['its web server was deleted', 'node1# pcs resource delete web', /pcs resource create web/],
    ['its address was deleted', 'node1# pcs resource delete vip', /(nmcli .*\n){2}pcs resource create vip.*/],
    ['both nodes are in standby', 'node1# pcs node standby --all --wait'],
    ['all machines are off', 'host# for n in node{1..4}; do virsh destroy $n; done'],
    ['its database is disabled', 'node1# pcs resource disable db --wait'],
  ])('is reopened with its orders when %s', async (_, script, replacement = /$^/) => {
    const closed = await built(script, await finished(file));
    const { world, typed } = await followHints(closed);

    expect(typed).not.toBe('');
    expect(typed.replace(replacement, '')).not.toMatch(REBUILDS);
    expect(await ordersIn(world), typed).toContain(LATE_ORDER);
  });

  test('gets only hints that look while it is open', async () => {
    for (const { id } of lab.exam) {
      const hint = await hintFor(lab, await finished(file), id, LAST_HINT_STEP);
      expect(hint?.type?.text).toMatch(/^(pcs status|pcs stonith config|crm_mon|systemctl is-enabled)/);
    }
  });
});

test.each([
  ['is disabled', 'node1# pcs resource disable mirror-clone --wait'],
  [
    'may not be promoted',
    'node1# for n in node1 node2; do pcs resource ban mirror-clone $n --promoted; done; sleep 40',
  ],
])('a DRBD pair is not rebuilt when its mirror %s', async (_, script) => {
  const { typed } = await followHints(await built(script, await finished('solution.sh')));

  expect(typed).not.toMatch(REBUILDS);
});
