/** iSCSI, LVM, mounts and DRBD. */
import { lvmFacts } from '../../analysis/facts/lvm';
import { type MachineFacts, worldFacts } from '../../analysis/facts/world-facts';
import { entryOf } from '../../kernel/records';
import { quoteIfNeeded } from '../../shell/bash/quote';
import type { Machine } from '../../world/machine';
import { type Context, celMember, celText, type Effects, heldBy, shownBy } from './effect';
import { nameOf, primitivesOf } from './selectors';

export function* storageEffects(context: Context): Effects {
  const { world } = context;
  const seenVolumes = new Set<string>();
  for (const machine of Object.values(world.machines)) {
    const facts = entryOf(worldFacts(world).machines, machine.name);
    if (!facts?.running) continue;
    yield* target(machine.name, facts);
    yield* initiator(machine.name, facts, context);
    yield* volumes(machine, context, seenVolumes);
    yield* mounts(machine, context);
    for (const resource of facts.drbd.replicating) {
      const holds = `${celText(resource)} in machines${celMember(machine.name)}.drbd.replicating`;
      yield heldBy('purpose', `mirror ${resource}`, machine.name, holds, (all) => ({
        ko: `${all}의 ${resource} 미러가 연결되어 있고 최신 상태입니다.`,
        en: `The mirror ${resource} is connected and up to date on ${all}.`,
      }));
    }
  }
}

function* target(on: string, { target: { names, backstores, acls, saved } }: MachineFacts): Effects {
  const subject = `machines${celMember(on)}.target`;
  for (const name of names)
    yield heldBy('state', 'target', name, `${celText(name)} in ${subject}.names`, (all) => ({
      ko: `${on}에 다음 타깃이 있습니다: ${all}`,
      en: `${on} has the target ${all}.`,
    }));
  for (const name of Object.keys(acls))
    yield heldBy('state', 'acl', name, `${celText(name)} in ${subject}.acls`, (all) => ({
      ko: `다음 이니시에이터가 로그인할 수 있습니다: ${all}`,
      en: `These initiators may log in: ${all}.`,
    }));
  // Students choose their own names for backstores.
  const luns = backstores.filter(({ exported }) => exported).length;
  if (luns === 0) return;
  const exportsLuns = `size(${subject}.backstores.filter(b, b.exported)) >= ${luns}`;
  yield heldBy('state', 'luns', on, saved ? `${exportsLuns} && ${subject}.saved` : exportsLuns, () => ({
    ko: `${on} 머신이 LUN ${luns}개를 제공${saved ? '하고, 그 구성이 저장되어 있습니다' : '합니다'}.`,
    en: `${on} offers ${luns === 1 ? 'a LUN' : `${luns} LUNs`}${saved ? ', and its configuration is saved' : ''}.`,
  }));
}

function* initiator(on: string, { initiator: { targets, disks } }: MachineFacts, context: Context): Effects {
  const { world, start, typed } = context;
  const mount = primitivesOf(world).findLast(({ directory }) => directory);
  for (const name of targets) {
    yield shownBy(
      'purpose',
      `session ${name.replace(/.*:/, '')}`,
      on,
      `iscsiadm -m session | grep -F ${quoteIfNeeded(name)}`,
      (all) => ({ ko: `${all}에서 ${name} 타깃에 로그인되어 있습니다.`, en: `${all}: logged in to ${name}.` }),
      (all) => ({ ko: `${all}에서 ${name} 타깃의 세션이 없습니다.`, en: `${all}: logged out of ${name}.` }),
    );
    const isNew = !entryOf(worldFacts(start).machines, on)?.initiator.targets.includes(name);
    const node = `iscsiadm -m node -T ${quoteIfNeeded(name)}`;
    const misspell = `${node} -o update -n node.session.auth.password -v WrongPassword1`;
    // A node that uses the disk can't log out.
    const idle = mount ? `spare(${nameOf(mount, context).selector})` : on;
    if (isNew && typed.includes('CHAP'))
      yield shownBy('purpose', 'chap', idle, `${node} -u && ${misspell} && ! ${node} -l`, () => ({
        ko: `${name} 타깃이 틀린 암호를 거부합니다.`,
        en: `${name} refuses a wrong password.`,
      }));
  }
  if (disks.length > 0)
    yield heldBy(
      'behaviour',
      'disks',
      on,
      `size(machines${celMember(on)}.initiator.disks) >= ${disks.length}`,
      (all) => ({
        ko: `${all}에서 iSCSI 디스크 ${disks.length}개가 보입니다.`,
        en: `${all}: ${disks.length === 1 ? 'an iSCSI disk is' : `${disks.length} iSCSI disks are`} attached.`,
      }),
    );
}

/** A partition table or another extent size changes a size a little. */
const TOLERANCE = 0.04;

/** Each volume is asked for on the first machine that finds it. */
function* volumes(machine: Machine, { world }: Context, seen: Set<string>): Effects {
  const groups = `lvm(${celText(machine.name)}).vgs`;
  for (const [vg, { lvs, pvs }] of Object.entries(lvmFacts({ world, machine }).vgs)) {
    const group = `${groups}${celMember(vg)}`;
    if (pvs.length > 1 || Object.keys(lvs).length === 0)
      yield heldBy('state', `vg ${vg}`, machine.name, `size(${group}.pvs) == ${pvs.length}`, (all) => ({
        ko: `${all}에서 ${vg} 볼륨 그룹의 물리 볼륨 ${pvs.length}개가 보입니다.`,
        en: `${all}: the volume group ${vg} has ${pvs.length === 1 ? 'its disk' : `its ${pvs.length} disks`}.`,
      }));
    for (const [lv, { filesystem, mib, filesystemMib }] of Object.entries(lvs)) {
      const name = `${vg}/${lv}`;
      if (seen.has(name)) continue;
      seen.add(name);
      const size = `${group}.lvs${celMember(lv)}.${filesystemMib ? 'filesystemMib' : 'mib'}`;
      const wanted = filesystemMib || mib;
      const holds = `${size} >= ${Math.floor(wanted * (1 - TOLERANCE))} && ${size} <= ${Math.ceil(wanted * (1 + TOLERANCE))}`;
      yield heldBy('purpose', `volume ${name}`, name, holds, () => ({
        ko: `${name} 볼륨${filesystem ? '의 파일 시스템' : ''} 크기가 약 ${wanted} MiB입니다.`,
        en: `${filesystem ? 'The file system on' : 'The volume'} ${name} has about ${wanted} MiB.`,
      }));
    }
  }
}

/** The mounts that aren't the cluster's. */
function* mounts(machine: Machine, { world, typed }: Context): Effects {
  const on = machine.name;
  const managed = primitivesOf(world).map(({ directory }) => directory);
  for (const { target: path } of machine.mounts ?? [])
    if (typed.includes(path) && path !== '/' && !managed.includes(path))
      yield shownBy(
        'purpose',
        `mount ${path}`,
        on,
        `findmnt ${quoteIfNeeded(path)}`,
        (all) => ({
          ko: `${all}의 ${path} 디렉터리에 파일 시스템이 마운트되어 있습니다.`,
          en: `${path} is mounted on ${all}.`,
        }),
        (all) => ({
          ko: `${all}의 ${path} 디렉터리가 마운트 해제되어 있습니다.`,
          en: `${path} isn't mounted on ${all}.`,
        }),
      );
}
