import { groupOf } from '../../../../storage/lvm/scan';
import type { Command } from '../command';
import { LvmError, type Session } from '../session';
import { addEntries, requirePath } from './devices-file';

async function vgimportdevices(lvm: Session): Promise<void> {
  const { given, config } = lvm;
  requirePath(lvm);
  const found = lvm.scan(true);
  const own = found.groups.filter(({ vg }) => given.has('foreign') || !config.isForeign(vg.systemId));
  for (const name of given.operands)
    if (!own.some(({ vg }) => vg.name === name))
      lvm.fail(`Volume group "${name}" not found`, `Cannot process volume group ${name}`);
  const pvs = found.pvs.filter((pv) =>
    own.some((group) => group === groupOf(found, pv) && (given.has('all') || given.operands.includes(group.vg.name))),
  );
  if (pvs.length === 0) throw new LvmError('No devices to add.');
  addEntries(lvm, pvs);
  lvm.say(`Added ${pvs.length} devices to devices file.`);
}

export const vgimportdevicesCommand: Command = {
  summary: 'Enter the devices of volume groups into the devices file',
  synopsis: ['VG ...', '-a|--all'],
  options: ['-a, --all  of all VGs', '--foreign  also of VGs of other hosts'],
  fits: (given) => given.has('all') === (given.operands.length === 0),
  run: vgimportdevices,
};
