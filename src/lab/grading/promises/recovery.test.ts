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

test('a frozen node that relies on its watchdog does not return as a second holder', async () => {
  const sandbox = forkOf(await startWorld('after-sbd-pair', 1));
  const command = [
    'pcs cluster stop --all',
    'pcs quorum device add timeout=4000 sync_timeout=12000 model net host=qdevice algorithm=ffsplit',
    'pcs stonith sbd enable SBD_WATCHDOG_TIMEOUT=15 SBD_DELAY_START=45',
    'pcs cluster start --all --wait=400 --request-timeout=400',
    'pcs property set stonith-watchdog-timeout=30',
  ].join(' && ');
  expect(await sandbox.type({ machine: 'node1', command })).toMatchObject({ status: 0 });

  const promise = promiseOf({ oneHolder: '192.168.90.200', under: ['freeze'] });
  const { isWorse, detail } = await judgePromise(promise, sandbox.world, false);
  expect(isWorse, detail.en).toBe(false);
});
