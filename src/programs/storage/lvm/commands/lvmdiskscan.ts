import { type Command, takes } from '../command';
import type { Session } from '../session';
import { sizeText } from '../sizes';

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

export const lvmdiskscanCommand: Command = {
  summary: 'List the devices that LVM looks at',
  synopsis: [''],
  fits: takes(0, 0),
  run: lvmdiskscan,
};
