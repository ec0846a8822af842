import { expect, test } from 'vitest';
import { startWorld } from '../../worlds/worlds';
import { promiseOf, typed } from '../testing';
import { judgePromise } from '.';

test('a read-only export keeps no writes, although its server can write', { timeout: 120_000 }, async () => {
  const commands = [
    'dnf install -y nfs-utils',
    'firewall-cmd --add-service=nfs',
    'mkfs.xfs /dev/sdb',
    'pcs resource create fs Filesystem device=/dev/sdb directory=/share fstype=xfs --group g --disabled',
    'pcs resource create srv nfsserver --group g',
    'pcs resource create exp exportfs clientspec=192.168.90.0/24 options=ro directory=/share fsid=1 --group g',
    'pcs resource create vip IPaddr2 ip=192.168.90.210 --group g',
    'pcs constraint location g prefers node1',
    'pcs resource enable fs --wait',
  ];
  const world = await typed(await startWorld('after-shared', 1), commands.join(' && '));
  const promise = promiseOf({ keepsWrites: '192.168.90.210' });
  const { isWorse, detail } = await judgePromise(promise, world, false);
  expect(isWorse).toBe(true);
  expect(detail.en).toMatch(/no client can write.*Read-only file system/);
});
