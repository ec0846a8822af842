import { notSimulated } from '../../../../kernel/support';
import type { LogicalVolume, VolumeGroup } from '../../../../world/lvm';
import { UsageError } from '../../../kit/options';
import { LvmError, type Session } from '../session';
import { readSize, sizeText } from '../sizes';

const STRIPE_SIZE = 64 * 1024;
export const MOST_IMAGES = 10;

export const TYPE = '--type=String  linear, striped, raid1 or snapshot';
export const LAYOUT = [
  '-i, --stripes=Count  spread it over so many PVs',
  '-I, --stripesize=Size[k|UNIT]  so much goes to one PV before the next has its turn',
  '-m, --mirrors=Count  keep so many further copies',
];

const OTHER_TYPES =
  /^(mirror|raid(0|0_meta|4|5|6|10)(_\w+)?|thin|thin-pool|cache|cache-pool|writecache|vdo|vdo-pool|error|zero)$/;

/** The value of `--type`, if it is one of those that a command can make. */
export function typeAsked({ given }: Session, known: readonly string[]): string | undefined {
  const type = given.value('type');
  if (type === undefined || known.includes(type)) return type;
  if (OTHER_TYPES.test(type) || type === 'striped' || type === 'snapshot')
    throw new LvmError(notSimulated(`--type ${type}`));
  throw new UsageError(`Invalid argument for --type: ${type}`);
}

/** What the options say about a new LV's stripes and copies. */
export function layoutAsked(lvm: Session): Pick<LogicalVolume, 'striping' | 'images'> {
  const { given } = lvm;
  const type = typeAsked(lvm, ['linear', 'striped', 'raid1', 'snapshot']);
  const stripes = Number(given.value('stripes') ?? 1);
  const mirrors = Number(given.value('mirrors') ?? Number(type === 'raid1'));
  if (stripes < 1 || stripes > 128) throw new UsageError(`Number of stripes (${stripes}) must be between 1 and 128.`);
  if (stripes === 1 && mirrors === 0) return {};
  if (stripes > 1 && mirrors > 0) throw new LvmError(notSimulated('raid10'));
  if (given.has('snapshot') || type === 'snapshot') throw new LvmError(notSimulated('A striped or mirrored snapshot'));
  if (type !== undefined && type !== (mirrors > 0 ? 'raid1' : 'striped'))
    throw new UsageError(`Command does not accept option: --${mirrors > 0 ? 'mirrors' : 'stripes'}.`);
  if (mirrors >= MOST_IMAGES) throw new UsageError(`Only up to ${MOST_IMAGES} images in raid1 supported currently.`);
  if (mirrors > 0) return { images: mirrors + 1 };
  const typed = given.value('stripesize');
  const size = typed === undefined ? STRIPE_SIZE : (readSize(typed.replace(/\d$/, '$&k')) ?? 0);
  if (size < 4096 || !Number.isInteger(Math.log2(size))) throw new UsageError(`Invalid stripe size ${sizeText(size)}.`);
  if (typed === undefined) lvm.say(`Using default stripesize ${sizeText(size)}.`);
  return { striping: { stripes, size } };
}

/** Every stripe has the same number of extents. */
export function toStripeBoundary(lvm: Session, vg: VolumeGroup, { striping }: LogicalVolume, extents: number): number {
  const stripes = striping?.stripes ?? 1;
  const rounded = Math.ceil(extents / stripes) * stripes;
  const told = (count: number) => `${sizeText(count * vg.extentSize)} (${count} extents)`;
  if (rounded !== extents) lvm.say(`Rounding size ${told(extents)} up to stripe boundary size ${told(rounded)}.`);
  return rounded;
}
