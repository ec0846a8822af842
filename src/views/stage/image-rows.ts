/** The hypervisor's disk images. Those of a single guest share a row, and any other has its own. */
import { entryOf } from '../../kernel/records';
import { baseName, exists, peekInode } from '../../machine/files';
import { IMAGES, imageAt } from '../../programs/virt/hypervisor/images';
import { poolPath } from '../../programs/virt/hypervisor/libvirt/pool';
import type { DomainDisk } from '../../world/libvirt';
import type { Machine } from '../../world/machine';
import { type DiagramContext, sizeNote, sizeText } from './context';
import { cellsOf, type DiagramRow, type Mark, marks } from './diagram';

type Attachment = Omit<DomainDisk, 'format'>;

/** Where an image ends up when its path is forgotten or mistyped. */
const STRAY_FOLDERS = ['/root', '/tmp', '/var/lib/libvirt'];

const attachmentsOf = ({ disk, disks = {} }: Machine): Attachment[] => [
  ...(disk ? [{ target: disk.target, source: disk.path }] : []),
  ...Object.entries(disks).map(([target, each]) => ({ ...each, target })),
];

const shortPath = (path: string) => (path === `${IMAGES}/${baseName(path)}` ? baseName(path) : path);

function storedImages(host: Machine): string[] {
  const pools = [IMAGES, ...(host.pools ?? []).map(poolPath)];
  return [...pools, ...STRAY_FOLDERS].flatMap((path) => {
    const folder = peekInode(host, path);
    return Object.entries(folder?.kind === 'directory' ? folder.entries : {})
      .filter(([name, file]) => file.kind === 'file' && (file.image || /\.(qcow2|img|raw)$/.test(name)))
      .map(([name]) => `${path}/${name}`);
  });
}

export function imageRows(context: DiagramContext, host: Machine): DiagramRow[] {
  const t = context.t.hypervisor;
  const attached = context.machines.flatMap(attachmentsOf).map(({ source }) => source);
  const paths = [...new Set([...storedImages(host), ...attached])].sort();
  const users = (path: string) => attached.filter((source) => source === path).length;
  const bases = paths.map((path) => imageAt(host, path)?.backing?.path);

  const own = cellsOf(context.machines, (guest) => {
    const live = attachmentsOf(guest);
    const pending = guest.domain?.hardware.disks.filter(({ source }) => !live.some((each) => each.source === source));
    return [
      ...live
        .filter(({ source }) => users(source) === 1)
        .flatMap((disk) => attachmentMarks(context, host, guest, disk)),
      ...(guest.domain?.config ? (pending ?? []) : []).map(
        ({ source }): Mark => ({
          id: source,
          tone: 'warn',
          code: baseName(source),
          text: t.nextStart,
          isDiagnostic: true,
        }),
      ),
    ];
  });

  const rowOf = (path: string): DiagramRow => {
    const image = imageAt(host, path);
    const notes = marks(
      image ? { id: 'format', tone: 'plain', text: image.format } : { id: 'format', tone: 'bad', text: t.missing },
      image && sizeNote(image.capacity),
      users(path) === 0 && { id: 'use', tone: 'absent', text: bases.includes(path) ? t.backing : t.unattached },
    );
    const cells = cellsOf(context.machines, (guest) =>
      attachmentsOf(guest)
        .filter(({ source }) => source === path)
        .flatMap(({ target, shared }) =>
          marks(
            { id: target, tone: 'plain', code: target, text: shared && t.shared },
            formatMark(context, host, guest, path),
            !shared && { id: `${target} exclusive`, tone: 'warn', text: t.notShareable, isDiagnostic: true },
          ),
        ),
    );
    return { id: path, kind: 'image', depth: 0, label: t.image, name: shortPath(path), detail: path, notes, cells };
  };

  return [
    { id: 'images', kind: 'image', depth: 0, label: t.images, notes: [], cells: own },
    ...paths.filter((path) => users(path) !== 1).map(rowOf),
  ];
}

/** libvirt takes a disk to be raw unless it is told otherwise, and the guest then sees the image's container. */
function formatMark({ t }: DiagramContext, host: Machine, guest: Machine, path: string): Mark | undefined {
  const actual = imageAt(host, path)?.format;
  const declared = guest.domain?.hardware.disks.find(({ source }) => source === path)?.format;
  if (!actual || !declared || actual === declared) return undefined;
  return { id: `${path} format`, tone: 'bad', text: t.hypervisor.wrongFormat(actual, declared), isDiagnostic: true };
}

function attachmentMarks(
  context: DiagramContext,
  host: Machine,
  guest: Machine,
  { source, target }: Attachment,
): Mark[] {
  const t = context.t.hypervisor;
  const image = imageAt(host, source);
  const base = image?.backing?.path;
  const seenSize = guest.power === 'off' ? undefined : entryOf(guest.disks, target)?.size;
  const facts = [target, image && sizeText(seenSize ?? image.capacity), base && t.basedOn(baseName(base))];
  const isLiveOnly = !!guest.domain?.config && !guest.domain.hardware.disks.some((disk) => disk.source === source);
  const problem = () => {
    if (!image) return t.missing;
    if (base && !exists(host, base)) return t.missingBacking;
    return guest.blank && guest.power !== 'off' && source === guest.disk?.path && t.noSystem;
  };
  const text = problem();
  return marks(
    { id: source, tone: 'plain', code: baseName(source), text: facts.filter(Boolean).join(' · ') },
    text && { id: `${source} problem`, tone: 'bad', text, isDiagnostic: true },
    formatMark(context, host, guest, source),
    isLiveOnly && { id: `${source} live`, tone: 'warn', text: t.liveOnly, isDiagnostic: true },
  );
}
