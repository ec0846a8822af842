import { notSimulated } from '../../../../kernel/support';
import { exists } from '../../../../machine/files';
import { activeVolumes } from '../../../../storage/lvm/mapper';
import { missingPvs } from '../../../../storage/lvm/metadata';
import { archivesOf, hasMove } from '../backup';
import { type Command, takes } from '../command';
import { commit } from '../commit';
import { dateText } from '../dates';
import { lockGlobal } from '../locks';
import { splitName } from '../names';
import { LvmError, type Session } from '../session';
import { FILE, fileFor, readBackup } from './backups';

const FAILED = 'Restore failed.';

function listBackups(lvm: Session, name: string): Promise<void> {
  const paths = [...(lvm.given.has('file') ? [] : archivesOf(lvm, name)), fileFor(lvm, name)].filter((path) =>
    exists(lvm.machine, path),
  );
  if (paths.length === 0) lvm.print('No archives found in /etc/lvm/archive.');
  return lvm.each(paths, (path) => {
    const { tree, vg } = readBackup(lvm, path);
    const time = dateText(lvm, Number(tree.get('creation_time')) || 0);
    lvm.print(
      ' ',
      `File:\t\t${path}`,
      `VG name:    \t${vg.name}`,
      `Description:\t${tree.get('description') ?? ''}`,
      `Backup Time:\t${time}\n`,
    );
  });
}

async function vgcfgrestore(lvm: Session): Promise<void> {
  const [name] = splitName(lvm.given.operands[0] ?? '');
  if (lvm.given.has('list')) return listBackups(lvm, name);
  await lockGlobal(lvm, 'ex');
  const path = fileFor(lvm, name);
  const { tree, vg } = readBackup(lvm, path);
  if (vg.name !== name) throw new LvmError(`'${path}' does not contain volume group '${name}'.`, FAILED);
  if (hasMove(tree))
    throw new LvmError(
      notSimulated('Restoring a backup that was made during a pvmove', 'a file from before or after it'),
    );
  const { pvs, groups } = lvm.scan();
  const present = groups.find((group) => group.vg.uuid === vg.uuid)?.vg;
  const active = activeVolumes(lvm.machine, present ?? vg);
  if (active.length > 0) {
    for (const lv of active) lvm.warn(`Volume group ${name} has active volume: ${lv.name}.`);
    lvm.warn(`WARNING: Found ${active.length} active volume(s) in volume group "${name}".`);
    await lvm.confirm(
      `Do you really want to proceed with restore of volume group "${name}", while ${active.length} volume(s) are active?`,
      'Restore aborted.',
    );
  }
  const usable = pvs.filter(({ label }) => (label.vg ?? vg).uuid === vg.uuid);
  const group = { vg, devices: new Map(usable.map(({ label, device }) => [label.signature.uuid, device])) };
  const missing = missingPvs(group).map(({ uuid }) => `WARNING: Couldn't find device with uuid ${uuid}.`);
  if (missing.length > 0)
    throw new LvmError(
      ...missing,
      `Cannot restore Volume Group ${name} with ${missing.length} PVs marked as missing.`,
      FAILED,
    );
  vg.seqno = present?.seqno ?? 0;
  commit(lvm, group);
  lvm.say(`Restored volume group ${name}.`);
}

export const vgcfgrestoreCommand: Command = {
  summary: 'Write saved metadata back to the disks',
  synopsis: ['VG', '-l|--list VG'],
  options: [FILE, '-l, --list  show what was saved'],
  fits: takes(1, 1),
  run: vgcfgrestore,
};
