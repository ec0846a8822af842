import { activeCount, completeness, whyIgnored } from '../../../../storage/lvm/autoactivation';
import { type Group, missingPvs } from '../../../../storage/lvm/metadata';
import { groupOf } from '../../../../storage/lvm/scan';
import { UsageError } from '../../../kit/options';
import { setActive } from '../activation';
import type { Command } from '../command';
import { pathOf, physicalOf } from '../report/fields';
import type { Session } from '../session';
import { sizeText } from '../sizes';
import { physicalRows } from '../targets';

/** `pvscan --cache`: what udev does for a new device, by hand. */
async function announce(lvm: Session): Promise<void> {
  const { given, config } = lvm;
  const activates = given.has('activate');
  if (activates && given.value('activate') !== 'ay') throw new UsageError('Only --activate ay allowed with pvscan.');
  const found = lvm.scan();
  const say = (text: string) => lvm.say(`pvscan[${lvm.process.pid}] ${text}.`);
  const named = given.operands.map((path) => {
    const device = lvm.deviceAt(path, found);
    if (!device) lvm.fail(`No device found for ${path}.`);
    else if (device.excluded) say(`${path} excluded: ${device.excluded}`);
    return device;
  });
  const complete = new Set<Group>();
  for (const pv of found.pvs.filter((each) => named.length === 0 || named.includes(each))) {
    const group = groupOf(found, pv);
    const ignored = whyIgnored(config, group);
    say(`PV ${pv.path} ${ignored ?? (group && activates ? completeness(group) : 'online')}`);
    if (group && activates && !ignored && missingPvs(group).length === 0) complete.add(group);
  }
  for (const group of complete) {
    say(`VG ${group.vg.name} run autoactivation`);
    await lvm.each(group.vg.lvs, (lv) => lv.origin || setActive(lvm, group, lv, 'ay'));
    lvm.say(activeCount(lvm, group.vg));
  }
}

async function listPhysical(lvm: Session): Promise<void> {
  const pvs = (await physicalRows(lvm)).map(physicalOf);
  if (pvs.length === 0) return lvm.print('No matching physical volumes found');
  const width = Math.max(...pvs.map(({ device }) => pathOf(device).length)) + 2;
  const columnWidth = Math.max(13, ...pvs.map(({ vg }) => vg?.name.length ?? 0)) + 2;
  for (const { vg, device, size, free } of pvs) {
    const where = vg?.exported
      ? ` is in exported VG ${vg.name}`
      : `${vg ? 'VG' : '  '} ${(vg?.name ?? '').padEnd(columnWidth)} lvm2`;
    lvm.print(
      `PV ${pathOf(device).padEnd(width)} ${where} [${sizeText(size)}${vg ? ` / ${sizeText(free)} free` : ''}]`,
    );
  }
  const sum = (some: typeof pvs) => `${some.length} [${sizeText(some.reduce((bytes, { size }) => bytes + size, 0))}]`;
  lvm.print(
    `Total: ${sum(pvs)} / in use: ${sum(pvs.filter(({ vg }) => vg))} / in no VG: ${sum(pvs.filter(({ vg }) => !vg))}`,
  );
}

export const pvscanCommand: Command = {
  summary: 'Look for physical volumes',
  synopsis: ['', '--cache [ -a|--activate ay ] [ PV ... ]'],
  options: ['--cache  note that PVs are there', '-a, --activate=y|n|ay  ay: activate the VGs that they complete'],
  fits: (given) => given.has('cache') || (given.operands.length === 0 && !given.has('activate')),
  run: (lvm) => (lvm.given.has('cache') ? announce(lvm) : listPhysical(lvm)),
};
