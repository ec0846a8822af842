import { activeCount, completeness, whyIgnored } from '../../../../storage/lvm/autoactivation';
import { deviceOf } from '../../../../storage/lvm/mapper';
import { type Group, missingPvs, sizeOf, snapshotsOf } from '../../../../storage/lvm/metadata';
import { groupOf } from '../../../../storage/lvm/scan';
import { setActive } from '../activation';
import { type Commands, takes } from '../command';
import { pathOf, physicalOf } from '../report/fields';
import { Failure, Misuse, type Session } from '../session';
import { sizeText } from '../sizes';
import { eachGroup, eachVolume, physicalRows, READ } from '../targets';

/** `pvscan --cache`: what udev does for a new device, by hand. */
async function announce(lvm: Session): Promise<void> {
  const { given, config } = lvm;
  const activates = given.has('activate');
  if (activates && given.value('activate') !== 'ay') throw new Misuse('Only --activate ay allowed with pvscan.');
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
  const room = Math.max(13, ...pvs.map(({ vg }) => vg?.name.length ?? 0)) + 2;
  for (const { vg, device, size, free } of pvs) {
    const where = vg?.exported
      ? ` is in exported VG ${vg.name}`
      : `${vg ? 'VG' : '  '} ${(vg?.name ?? '').padEnd(room)} lvm2`;
    lvm.print(
      `PV ${pathOf(device).padEnd(width)} ${where} [${sizeText(size)}${vg ? ` / ${sizeText(free)} free` : ''}]`,
    );
  }
  const sum = (some: typeof pvs) => `${some.length} [${sizeText(some.reduce((bytes, { size }) => bytes + size, 0))}]`;
  lvm.print(
    `Total: ${sum(pvs)} / in use: ${sum(pvs.filter(({ vg }) => vg))} / in no VG: ${sum(pvs.filter(({ vg }) => !vg))}`,
  );
}

function lvmdiskscan(lvm: Session): void {
  const devices = lvm
    .scan()
    .devices.filter(({ excluded }) => !excluded)
    .sort((a, b) => a.device.minor - b.device.minor);
  const width = Math.max(...devices.map(({ path }) => path.length));
  for (const { path, device, label } of devices)
    lvm.print(`${path.padEnd(width)} [${sizeText(device.size).padStart(15)}] ${label ? 'LVM physical volume' : ''}`);
  const count = (isPv: boolean, isPart: boolean, noun: string) => {
    const { length } = devices.filter(({ label, path }) => !!label === isPv && /\d$/.test(path) === isPart);
    return `${length} ${noun}${length === 1 ? '' : 's'}`;
  };
  lvm.print(count(false, false, 'disk'), count(false, true, 'partition'));
  lvm.print(count(true, false, 'LVM physical volume whole disk'), count(true, true, 'LVM physical volume'));
}

export const scans: Commands = {
  pvscan: {
    summary: 'Look for physical volumes',
    synopsis: ['', '--cache [ -a|--activate ay ] [ PV ... ]'],
    options: ['--cache  note that PVs are there', '-a, --activate=y|n|ay  ay: activate the VGs that they complete'],
    fits: (given) => given.has('cache') || (given.operands.length === 0 && !given.has('activate')),
    run: (lvm) => (lvm.given.has('cache') ? announce(lvm) : listPhysical(lvm)),
  },
  vgscan: {
    summary: 'Look for volume groups',
    synopsis: [''],
    fits: takes(0, 0),
    run: (lvm) =>
      eachGroup(lvm, READ, ({ vg }) =>
        lvm.print(`Found ${vg.exported ? 'exported ' : ''}volume group "${vg.name}" using metadata type lvm2`),
      ),
  },
  lvscan: {
    summary: 'Look for logical volumes',
    synopsis: [''],
    fits: takes(0, 0),
    run: (lvm) =>
      eachVolume(lvm, {}, ({ vg }, lv) => {
        const state = deviceOf(lvm.machine, vg, lv) ? 'ACTIVE  ' : 'inactive';
        const role = lv.origin ? 'Snapshot' : snapshotsOf(vg, lv).length > 0 ? 'Original' : '';
        lvm.print(`${state} ${role.padEnd(8)} '/dev/${vg.name}/${lv.name}' [${sizeText(sizeOf(vg, lv))}] inherit`);
      }),
  },
  lvmdiskscan: { summary: 'List the devices that LVM looks at', synopsis: [''], fits: takes(0, 0), run: lvmdiskscan },
  pvck: {
    summary: 'Look for the label of a physical volume',
    synopsis: ['PV ...'],
    fits: takes(1),
    run: (lvm) =>
      lvm.each(lvm.given.operands, (path) => {
        const found = lvm.deviceAt(path);
        if (!found || found.excluded)
          throw new Failure(`Cannot use ${path}: ${found?.excluded ?? 'device not found'}.`);
        if (!found.label) throw new Failure(`Could not find LVM label on ${path}`);
        lvm.print(
          `Found label on ${path}, sector 1, type=LVM2 001`,
          `Found text metadata area: offset=4096, size=${found.label.dataStart - 4096}`,
        );
      }),
  },
  vgck: {
    summary: 'Check that volume groups are whole',
    synopsis: ['[ VG|Tag ... ]'],
    run: (lvm) =>
      eachGroup(lvm, {}, (group) => {
        const { length } = missingPvs(group);
        if (length > 0) throw new Failure(`The volume group is missing ${length} physical volumes.`);
      }),
  },
};
