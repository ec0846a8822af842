import { systemIdOf } from '../../../../storage/lvm/config';
import type { VolumeGroup } from '../../../../world/lvm';
import { UsageError } from '../../../kit/options';
import { ADD_TAG, AUTOACTIVATION, type Command, FORCE, takes } from '../command';
import { commit } from '../commit';
import { lockdProcess } from '../lockd';
import { lockGlobal, NO_GLOBAL_LOCKSPACE, NO_LOCK_MANAGER, STARTING, startLockspace, usesLockd } from '../locks';
import { checkNewGroupName, newUuid, retagged } from '../names';
import { LvmError, type Session } from '../session';
import { readSize } from '../sizes';
import { LOCK_TYPE, noLockManager } from './groups';
import { addMembers } from './physical';

/** Whether a new VG is to be shared. */
function wantsLocks(lvm: Session, name: string): boolean {
  const type = lvm.given.value('locktype');
  if (type === 'none' || (type === undefined && !lvm.given.has('shared'))) return false;
  if (!usesLockd(lvm))
    throw new UsageError(`Using a shared lock type requires lvmlockd${type ? '.' : ' (lvm.conf use_lvmlockd.)'}`);
  if (!type && !(lockdProcess(lvm.machine) && lvm.machine.dlm?.daemon))
    throw new UsageError('Failed to detect a running lock manager to select lock type.');
  if (type === 'sanlock') throw noLockManager(name, type);
  return true;
}

function ownerOfNew(lvm: Session): string {
  const [asked, local] = [lvm.given.value('systemid'), lvm.config.systemId];
  if (asked === undefined) return local;
  const id = systemIdOf(asked);
  const foreign =
    local && id !== local ? [`VG with system ID ${id} might become inaccessible as local system ID is ${local}`] : [];
  const empty = [
    'WARNING: Empty system ID supplied.',
    'WARNING: A VG without a system ID allows unsafe access from other hosts.',
  ];
  // LVM reads the option twice, and warns each time.
  lvm.warn(...(id === '' ? [...empty, ...empty] : foreign), ...foreign);
  return id;
}

async function vgcreate(lvm: Session): Promise<void> {
  const [first = '', ...paths] = lvm.given.operands;
  const name = first.replace(/^\/dev\//, '');
  const extentSize = readSize(lvm.given.value('physicalextentsize') ?? '4m') ?? 0;
  if (extentSize === 0) throw new UsageError('Physical extent size may not be zero.');
  if (extentSize < 1024 || (!Number.isInteger(Math.log2(extentSize)) && extentSize % (128 * 1024) !== 0))
    throw new LvmError('Physical extent size must be a multiple of 128.00 KiB when not a power of 2.');
  const isShared = wantsLocks(lvm, name);
  const systemId = isShared ? '' : ownerOfNew(lvm);
  checkNewGroupName(lvm, name);
  await lockGlobal(lvm, 'ex', [`${NO_GLOBAL_LOCKSPACE}.`, ...(isShared ? [] : [NO_LOCK_MANAGER])]);
  if (lvm.scan().groups.some(({ vg }) => vg.name === name))
    throw new LvmError(`A volume group called ${name} already exists.`);
  const autoactivation = lvm.flag('setautoactivation') ?? true;
  const vg: VolumeGroup = {
    name,
    uuid: newUuid(lvm),
    seqno: 0,
    extentSize,
    systemId,
    cluster: '',
    exported: false,
    autoactivation,
    tags: retagged(lvm),
    pvs: [],
    lvs: [],
  };
  const group = { vg, devices: new Map() };
  await addMembers(lvm, group, paths);
  commit(lvm, group);
  lvm.say(`Volume group "${name}" successfully created${systemId && ` with system ID ${systemId}`}`);
  if (!isShared) return;
  vg.cluster = lvm.machine.dlm?.daemon?.cluster ?? '';
  commit(lvm, group);
  await startLockspace(lvm, vg);
  lvm.say(STARTING);
}

export const vgcreateCommand: Command = {
  summary: 'Make a volume group of devices',
  synopsis: ['VG_new PV ...'],
  options: [
    '-s, --physicalextentsize=Size[m|UNIT]  the unit in which LVs get space',
    '--systemid=String  its owner, where that is not this host',
    '--shared  for several hosts at once, through lvmlockd',
    LOCK_TYPE,
    AUTOACTIVATION,
    ADD_TAG,
    FORCE,
  ],
  fits: takes(2),
  run: vgcreate,
};
