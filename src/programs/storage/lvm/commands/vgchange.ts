import { activeCount } from '../../../../storage/lvm/autoactivation';
import { systemIdOf } from '../../../../storage/lvm/config';
import { activeVolumes, isOpen } from '../../../../storage/lvm/mapper';
import type { Group } from '../../../../storage/lvm/metadata';
import type { VolumeGroup } from '../../../../world/lvm';
import { ACTIVATION, isOff, refresh, requireClosed, setActive } from '../activation';
import { AUTOACTIVATION, type Command, SELECT, TAGS } from '../command';
import { commit } from '../commit';
import { lockGlobal, requireAlone, STARTING, startLockspace, stopLockspace, usesLockd } from '../locks';
import { retagged } from '../names';
import { LvmError, type Session } from '../session';
import { eachGroup } from '../targets';
import { LOCK_TYPE, noLockManager } from './groups';

const OWNERSHIP = ['systemid', 'locktype'];
const PROPERTIES = [...OWNERSHIP, 'setautoactivation', 'addtag', 'deltag'];

async function changeSystemId(lvm: Session, vg: VolumeGroup, id: string): Promise<void> {
  const { name } = vg;
  const local = lvm.config.systemId;
  if (vg.cluster || id.startsWith('localhost')) throw new LvmError('Unable to set system ID.');
  if (id === vg.systemId) throw new LvmError(`Volume Group system ID is already "${id}".`);
  if (id === '') {
    lvm.warn(
      'WARNING: Empty system ID supplied.',
      'WARNING: Removing the system ID allows unsafe access from other hosts.',
    );
    await lvm.confirm(
      `Remove system ID ${vg.systemId} from volume group ${name}?`,
      `System ID of volume group ${name} not changed.`,
    );
  } else if (id !== local) {
    if (activeVolumes(lvm.machine, vg).length > 0)
      throw new LvmError(`Logical Volumes in VG ${name} must be deactivated before system ID can be changed.`);
    lvm.warn(
      local
        ? `WARNING: Requested system ID ${id} does not match local system ID ${local}.`
        : 'WARNING: No local system ID is set.',
    );
    lvm.warn(`WARNING: Volume group ${name} might become inaccessible from this machine.`);
    await lvm.confirm(
      `Set foreign system ID ${id} on volume group ${name}?`,
      `Volume group ${name} system ID not changed.`,
    );
  }
  vg.systemId = id;
}

const isForced = ({ given }: Session) => given.has('locktype') && given.value('lockopt') === 'force';

/** Whether the owner may be changed. Without the lock, the real vgchange changes nothing, and still ends with status 0. */
async function lockOwnership(lvm: Session): Promise<boolean> {
  try {
    await lockGlobal(lvm, 'ex');
    return true;
  } catch (error) {
    if (!(error instanceof LvmError)) throw error;
    lvm.warn(...error.lines);
    return false;
  }
}

async function changeLockType(lvm: Session, vg: VolumeGroup, type: string): Promise<void> {
  if (isForced(lvm)) {
    if (type !== 'none') throw new LvmError('Lock type can only be forced to "none" for recovery.');
    await lvm.confirm('Forcibly change VG lock type to none?', 'VG lock type not changed.');
    vg.cluster = '';
    return;
  }
  if (!usesLockd(lvm)) throw new LvmError('Using lock type requires lvmlockd.');
  if (type === (vg.cluster ? 'dlm' : 'none'))
    return lvm.warn(`New lock type ${type} matches the current lock type ${type}.`);
  if (activeVolumes(lvm.machine, vg).length > 0)
    throw new LvmError(`Changing VG ${vg.name} lock type not allowed with active LVs`);
  if (type === 'none') {
    requireAlone(lvm, vg);
    stopLockspace(lvm, vg);
    Object.assign(vg, { cluster: '', systemId: lvm.config.systemId });
    return;
  }
  const cluster = lvm.machine.dlm?.daemon?.cluster;
  if (type !== 'dlm' || cluster === undefined) throw noLockManager(vg.name, type);
  Object.assign(vg, { cluster, systemId: '' });
}

async function changeProperties(lvm: Session, group: Group): Promise<void> {
  const { vg } = group;
  const [id, type, automatic] = [
    lvm.given.value('systemid'),
    lvm.given.value('locktype'),
    lvm.flag('setautoactivation'),
  ];
  if (automatic === vg.autoactivation)
    throw new LvmError(`Volume group autoactivation is already ${automatic ? 'yes' : 'no'}.`);
  if (id !== undefined) await changeSystemId(lvm, vg, systemIdOf(id));
  if (type !== undefined) await changeLockType(lvm, vg, type);
  vg.autoactivation = automatic ?? vg.autoactivation;
  vg.tags = retagged(lvm, vg.tags);
  commit(lvm, group);
  lvm.say(`Volume group "${vg.name}" successfully changed`);
}

async function changeActivation(lvm: Session, group: Group, mode: string): Promise<void> {
  const { vg } = group;
  const open = isOff(mode) ? vg.lvs.filter((lv) => isOpen(lvm.machine, vg, lv)) : [];
  if (open.length > 0) {
    await lvm.each(open.slice(0, 1), (lv) => requireClosed(lvm, vg, lv));
    throw new LvmError(`Can't deactivate volume group "${vg.name}" with ${open.length} open logical volume(s)`);
  }
  await lvm.each(vg.lvs, (lv) => lv.origin || setActive(lvm, group, lv, mode));
  lvm.say(activeCount(lvm, vg));
}

async function changeLocking(lvm: Session): Promise<void> {
  const { given, config } = lvm;
  if (!usesLockd(lvm)) throw new LvmError('Using lock start and lock stop requires lvmlockd.');
  const lists = ['lock_start_list', ...(given.value('lockopt') === 'auto' ? ['auto_lock_start_list'] : [])];
  let started = false;
  await eachGroup(lvm, { unlocked: true, exported: true }, async ({ vg }) => {
    if (!vg.cluster) return;
    if (given.has('lockstop')) return stopLockspace(lvm, vg);
    if (lists.some((list) => config.list(`activation/${list}`)?.includes(vg.name) === false)) return;
    await startLockspace(lvm, vg);
    started = true;
  });
  if (started) lvm.say(STARTING);
}

export const vgchange: Command = {
  summary: 'Activate or change volume groups',
  synopsis: [
    '-a|--activate y|n|ay [ VG|Tag|Select ... ]',
    '--refresh|--lockstart|--lockstop [ VG|Tag|Select ... ]',
    '--setautoactivation y|n [ VG|Tag|Select ... ]',
    '--systemid String VG|Tag|Select',
    '--locktype sanlock|dlm|none VG',
  ],
  options: [
    ...ACTIVATION,
    '--systemid=String  hand it to a host',
    '--lockstart  join the lockspaces of shared VGs',
    '--lockstop  leave them',
    LOCK_TYPE,
    '--lockopt=auto|force|wait  auto: as at boot; force: change the lock type without a lock',
    AUTOACTIVATION,
    ...TAGS,
    SELECT,
  ],
  fits({ has, operands }) {
    const forms = [[...PROPERTIES, 'activate', 'refresh'], ['lockstart'], ['lockstop']].filter((keys) =>
      keys.some(has),
    );
    return forms.length === 1 && (!OWNERSHIP.some(has) || (!has('activate') && (operands.length > 0 || has('select'))));
  },
  async run(lvm) {
    const { given } = lvm;
    if (given.has('lockstart') || given.has('lockstop')) return changeLocking(lvm);
    if (OWNERSHIP.some(given.has) && !isForced(lvm) && !(await lockOwnership(lvm))) return;

    const mode = given.value('activate');
    const writes = PROPERTIES.some(given.has);
    const intent = {
      writes,
      partial: !OWNERSHIP.some(given.has),
      activeForeign: !writes && isOff(mode),
      unlocked: isForced(lvm),
    };
    return eachGroup(lvm, intent, async (group) => {
      if (writes) await changeProperties(lvm, group);
      if (given.has('refresh')) await lvm.each(group.vg.lvs, (lv) => refresh(lvm, group, lv));
      if (mode !== undefined) await changeActivation(lvm, group, mode);
    });
  },
};
