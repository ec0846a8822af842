// With vg_access_mode=tagging, LVM-activate marks a VG as in use by a tag. No recording covers a successful start.
import { expect, test } from 'vitest';
import { startOf } from '../../examples/starts';
import { INSTALL, machinesOf } from '../machines';

const SETUP = [
  `${INSTALL} resource-agents`,
  'vgcreate vg /dev/sdb',
  'lvcreate -L 8 -n lv vg',
  'vgchange -an vg',
  `echo 'activation { volume_list=["cs"] }' > /etc/lvm/lvmlocal.conf`,
].join(' && ');

const AGENT = '/usr/lib/ocf/resource.d/heartbeat/LVM-activate';
const ENVIRONMENT = 'OCF_ROOT=/usr/lib/ocf OCF_RESKEY_vgname=vg OCF_RESKEY_vg_access_mode=tagging';

test.each([
  ['pacemaker', ''],
  ['web', 'OCF_RESKEY_tag=web'],
])('LVM-activate adds the tag %s at its start, and removes it at its stop', async (tag, parameter) => {
  const { run } = machinesOf(await startOf('san'));
  await run('node1', SETUP);
  const tagsAfter = async (action: string) => {
    await run('node1', `${ENVIRONMENT} ${parameter} ${AGENT} ${action}`);
    return (await run('node1', 'vgs --noheadings -o tags vg')).trim();
  };

  expect(await tagsAfter('start')).toBe(tag);
  expect(await tagsAfter('stop')).toBe('');
});
