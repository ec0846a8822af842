import { expect, test } from 'vitest';
import { forkOf } from '../../../analysis/stress/baseline';
import { startWorld } from '../../worlds/worlds';
import { promiseOf } from '../testing';
import { judgePromise } from '.';

test('a node whose outlets fencing has left off gets its power back', async () => {
  const sandbox = forkOf(await startWorld('after-rack', 1));
  const options = "username=apc password=apc pcmk_host_map='node1:1;node2:2'";
  const command = [
    `pcs stonith create pdu-a fence_apc ip=10.0.0.21 ${options}`,
    `pcs stonith create pdu-b fence_apc ip=10.0.0.22 ${options}`,
    'for node in node1 node2; do pcs stonith level add 1 $node pdu-a pdu-b; done',
    'pcs property set stonith-action=off',
  ].join(' && ');
  expect(await sandbox.type({ machine: 'node1', command })).toMatchObject({ status: 0 });

  const promise = promiseOf({ served: '192.168.90.200', under: ['power-off'] });
  const { isWorse, detail } = await judgePromise(promise, sandbox.world, false);
  expect(isWorse, detail.en).toBe(false);
});
