// The expectations come from qemu-img(1).
import { expect, test } from 'vitest';
import { startOf } from '../../examples/starts';
import { machinesOf } from '../machines';

test.each([
  ['qemu-img convert -n -t none -W small large && qemu-img info large', 'virtual size: 2 GiB'],
  ['qemu-img convert small large && qemu-img info large', 'virtual size: 1 GiB'],
  ['qemu-img convert -n large small', 'smaller than input'],
  ['qemu-img convert -n small missing', 'No such file'],
  ['qemu-img check -r all small', 'not simulated'],
])('%s says "%s"', async (command, expected) => {
  const { run, attempt } = machinesOf(await startOf('san'));
  await run('node1', 'dnf -y install qemu-img && qemu-img create small 1G && qemu-img create large 2G');
  expect((await attempt('node1', `${command} 2>&1`)).stdout).toContain(expected);
});
