import { entryOf } from '../../../../kernel/records';
import { refuse } from '../../../kit/errors';
import { alignDown, alignUp, grainOf, holds, type Label, SECTOR, type Span } from '../label';
import { linuxType, type Scheme, TYPES } from '../types';
import type { Session } from './session';
import type { Location } from './units';

const FILESYSTEMS =
  'btrfs ext2 ext3 ext4 f2fs fat16 fat32 hfs hfs+ jfs linux-swap linux-swap(v1) ntfs reiserfs udf xfs'.split(' ');
const DOS_TYPES: Readonly<Record<string, string>> = { fat16: '0e', fat32: '0c', ntfs: '07', 'linux-swap(v1)': '82' };

function typeFor(scheme: Scheme, filesystem: string): string {
  const dos = TYPES.dos.find(({ id }) => id === entryOf(DOS_TYPES, filesystem));
  return (scheme === 'dos' ? dos : TYPES.gpt.find(({ code }) => code === dos?.code))?.id ?? linuxType(scheme);
}

const nearest = (sectors: readonly number[], to: number) =>
  sectors.toSorted((a, b) => Math.abs(a - to) - Math.abs(b - to))[0];
const clamped = (sector: number, { first, last }: Span) => Math.max(first, Math.min(last, sector));

/** Where the partition comes to lie: against its neighbours if they are near, and aligned if both ends can be. */
function place(label: Label, logical: boolean, start: Location, end: Location, grain: number): Span | undefined {
  const edges = [label.usable, ...label.entries].flatMap(({ first, last }) => [first, last + 1]);
  const snapped = (location: Location, shift: number) =>
    nearest(
      edges.map((edge) => edge - shift).filter((edge) => holds(location, edge)),
      location.sector,
    ) ?? location.sector;
  const from = snapped({ ...start, last: Math.min(start.last, end.sector) }, 0);
  const wanted = { first: from, last: snapped({ ...end, first: Math.max(end.first, from + 1) }, 1) };
  const next = label.siblings(logical).find(({ first }) => first >= wanted.first);
  const before = label.siblings(logical).findLast(({ first }) => first < wanted.first);
  const gaps = label.gaps(logical);
  const gap = gaps.find(({ first, last }) => first > (before?.last ?? 0) && (!next || last < next.first));
  if (!gap) return undefined;
  const aligned = (location: Location, sector: number, shift: number) => {
    const around = [alignDown, alignUp].map((align) => align(clamped(sector, gap) + shift, grain) - shift);
    return nearest(
      around.filter((each) => holds(location, each) && holds(gap, each)),
      sector,
    );
  };
  const [first, last] = [aligned(start, wanted.first, 0), aligned(end, wanted.last, 1)];
  if (first !== undefined && last !== undefined && first <= last) return { first, last };
  return { first: clamped(wanted.first, gap), last: clamped(Math.max(wanted.first, wanted.last), gap) };
}

async function askKind({ dialogue }: Session, label: Label): Promise<string> {
  const hasSlot = label.freeNumbers().length > 0;
  const kinds = [...(hasSlot ? ['primary'] : []), ...(label.extended ? ['logical'] : hasSlot ? ['extended'] : [])];
  if (kinds.length === 0) return dialogue.fail("Can't create any more partitions.");
  if (label.scheme === 'gpt') return 'primary';
  return (
    (await dialogue.choice(`Partition type?  ${kinds.join('/')}?`, kinds)) ??
    dialogue.fail('Expecting a partition type.')
  );
}

async function askFilesystem({ dialogue }: Session): Promise<string> {
  if (/^[-\d.]/.test(dialogue.words[0] ?? '')) return '';
  const name =
    (await dialogue.choice('File system type?', FILESYSTEMS, 'ext2')) ??
    (await dialogue.fail('Expecting a file system type.'));
  return name === 'linux-swap' ? 'linux-swap(v1)' : name;
}

export async function mkpart(session: Session): Promise<void> {
  const { dialogue, disk, settings } = session;
  const label = await session.label();
  const kind = await askKind(session, label);
  const name = label.scheme === 'gpt' ? ((await dialogue.word('Partition name?', '')) ?? refuse()) : '';
  const filesystem = kind === 'extended' ? '' : await askFilesystem(session);
  const start = await session.location((await dialogue.word('Start?')) ?? refuse(), false);
  const end = await session.location((await dialogue.word('End?')) ?? refuse(), true);
  if (end.sector < start.sector)
    await dialogue.fail(
      `Can't have the end before the start! (start sector=${start.sector} length=${end.sector - start.sector + 1})`,
    );
  const grain = settings.alignment === 'optimal' ? grainOf(disk) : 1;
  const span =
    place(label, kind === 'logical', start, end, grain) ?? (await dialogue.fail("Can't have overlapping partitions."));
  if (!holds(start, span.first) || !holds(end, span.last)) {
    const told = (first: number, last: number) =>
      `${session.show(first * SECTOR)} to ${session.show(last * SECTOR)} (sectors ${first}..${last}).`;
    const offer = `You requested a partition from ${told(start.sector, end.sector)}\nThe closest location we can manage is ${told(span.first, span.last)}`;
    await (dialogue.isScript ? dialogue.fail(offer) : dialogue.confirm(`${offer}\nIs this still acceptable to you?`));
  }
  if (span.first % grain !== 0) {
    const warning = `The resulting partition is not properly aligned for best performance: ${span.first}s % ${grain}s != 0s`;
    if ((await dialogue.warn(warning, 'Ignore', 'Cancel')) === 'Cancel') refuse();
  }
  const number = kind === 'logical' ? label.nextLogical() : Math.min(...label.freeNumbers());
  label.add(number, span, kind === 'extended' ? '0f' : typeFor(label.scheme, filesystem)).name = name;
  session.intended.set(span.first, filesystem);
  await session.commit(label);
}
