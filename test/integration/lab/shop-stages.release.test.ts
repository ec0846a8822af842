/** Each half-way state fails the disasters that it has no answer to, and no others. The lab's proof has the finished designs. */
import { describe, expect, test } from 'vitest';
import { built, failedDisasters, scriptOf, shop, start } from './shop-designs';

/** One machine has no replication to cut, and starts again after a dark room. */
const LOSS_OF_THE_SERVER = ['power-cut', 'freeze', 'dead-disk', 'dead-bmc', 'cut-cable'];

describe('one server', () => {
  test('as it is handed out', async () => {
    expect(await failedDisasters(start)).toEqual(['web-crash', 'web-hang', 'db-crash', ...LOSS_OF_THE_SERVER]);
  });

  test.each([
    ['restart', ['web-hang', 'db-crash', ...LOSS_OF_THE_SERVER]],
    ['monitor', ['db-crash', ...LOSS_OF_THE_SERVER]],
    ['database', LOSS_OF_THE_SERVER],
  ])('after the stage %s', async (stage, failed) => {
    expect(await failedDisasters(await built(scriptOf('solution.sh', stage)))).toEqual(failed);
  });
});

// Without fencing, a node that wakes or is cut off keeps what it holds. A BMC alone can't fence a machine without power.
test.each([
  ['solution.sh', 'pair', ['freeze', 'stale-copy', 'dead-bmc', 'cut-cable']],
  ['solution.sh', 'fencing', ['stale-copy', 'dead-bmc']],
  ['solution.sh', 'mirror-fencing', ['dead-bmc']],
  // The target returns later than the shop's cluster tries its disk, and a failed start is final.
  ['solution-san.sh', 'pair', ['freeze', 'stale-copy', 'dead-bmc', 'cut-cable', 'dark-room']],
  ['solution-san.sh', 'fencing', ['stale-copy', 'dead-bmc', 'dark-room']],
  ['solution-san.sh', 'mirror-fencing', ['stale-copy', 'dead-bmc', 'dark-room']],
  ['solution-san.sh', 'retries', ['dead-bmc']],
  // The agent promotes no standby that has fallen behind.
  ['solution-replication.sh', 'pair', ['freeze', 'dead-bmc', 'cut-cable']],
  ['solution-replication.sh', 'fencing', ['dead-bmc']],
])('%s after the stage %s fails %j', async (file, stage, failed) => {
  expect(await failedDisasters(await built(scriptOf(file, stage)))).toEqual(failed);
});

// These keep no order even without a fault, so there is nothing to judge.
test.each(['static', 'edit-audit'])('the wrong attempt %s passes no disaster', async (name) => {
  const unjudged = shop.lab.exam.map(({ id }) => `${id} has no verdict`);

  expect(await failedDisasters(await built(scriptOf(`wrong/${name}.sh`)))).toEqual(unjudged);
});

test.each([
  // Another node takes over, and lacks the orders since the copy.
  ['local-disk', ['power-cut', 'freeze', 'dead-disk', 'dead-bmc']],
  ['local-file', ['power-cut', 'freeze', 'dead-disk', 'dead-bmc']],
  // Nothing replaces node3.
  ['hidden-db', ['power-cut', 'dead-disk', 'dead-bmc']],
  ['one-target', ['power-cut', 'dead-disk', 'dead-bmc']],
  // A frozen node keeps its other cord, and wakes as a second Primary.
  ['one-pdu', ['dead-bmc']],
  // The standby is promoted without the last confirmed orders.
  ['asynchronous', ['stale-copy']],
])('the wrong attempt %s fails %j', async (name, failed) => {
  expect(await failedDisasters(await built(scriptOf(`wrong/${name}.sh`)), failed)).toEqual(failed);
});
