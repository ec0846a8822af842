import { expect, test } from 'vitest';
import { startWorld } from '../../worlds/worlds';
import { promiseBaseline } from '../check-baseline';
import { Copy } from './copy';

test('keeping a node off does not stall its fencing, whenever the polls come', async () => {
  const baseline = await promiseBaseline(await startWorld('after-practice-pair', 1));
  for (let offset = 25; offset <= 5000; offset += 25) {
    const copy = new Copy(baseline);
    const { fork } = copy;
    fork.dead.push('node1');
    fork.inject({ kind: 'power', machine: 'node1', action: 'off' });
    await fork.sandbox.wait(offset);
    for (let poll = 0; poll < 4; poll++) await copy.advance();

    expect([fork.isWell(), fork.world.machines.node1?.power], `${offset} ms`).toEqual([true, 'off']);
  }
});
