import { expect, test } from 'vitest';
import { readLab } from '../../lab/format/read-lab';
import { startWorld } from '../../lab/worlds/worlds';
import { placementSeen } from './placement';

const WORLD = 'after-practice-trio';

async function seenBy(check: object) {
  const goals = [{ id: 'placed', text: 'Placed', checks: [{ ...check, otherwise: 'No.' }] }];
  const definition = { id: 'seen', title: 'Seen', world: WORLD, machines: ['node1'], goals };
  const lab = readLab(null, {
    'lab.yaml': JSON.stringify(definition),
    'en.md': 'Do it.',
    'solution.sh': 'node1# true',
  });

  const first = lab.goals[0]?.checks[0];
  return first && (await placementSeen(first, await startWorld(WORLD, 1)))?.en;
}

test("tells where a resource was after the check's actions", async () => {
  const holds = "runs('vip') == 'node9'";
  const after = [{ run: { machine: 'node1', command: 'pcs resource disable vip --wait' } }];

  expect(await seenBy({ holds })).toMatch(/^vip ran on node\d\.$/);
  expect(await seenBy({ holds, after })).toBe("vip didn't run.");
});

test('says nothing if the place only chooses a machine to look at', async () => {
  expect(await seenBy({ holds: "file(runs('vip'), '/etc/motd') == 'Hello'" })).toBeUndefined();
});
