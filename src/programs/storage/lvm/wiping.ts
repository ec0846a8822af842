import { entryOf } from '../../../kernel/records';
import { mirrorMarkOf, wipeMirrorMark } from '../../../storage/drbd/signature';
import { contentAt, type Place, readSignature } from '../../../storage/io';
import type { Host } from '../../../storage/lvm/metadata';
import { LvmError, type Session } from './session';

/** Where the magic number stands, of those that don't begin with it. */
const OFFSETS: Readonly<Record<string, number>> = {
  ext2: 1080,
  ext3: 1080,
  ext4: 1080,
  gfs2: 65536,
  swap: 4086,
  vfat: 54,
  dos: 510,
  gpt: 512,
  LVM2_member: 536,
};

function signaturesOn(place: Place | undefined): { type: string; offset: number }[] {
  const [mark, content] = [mirrorMarkOf(place), contentAt(place)];
  const type = content?.kind === 'partitions' ? content.scheme : readSignature(place)?.type;
  return [
    ...(mark ? [{ type: 'drbd', offset: mark.offset }] : []),
    ...(type ? [{ type, offset: entryOf(OFFSETS, type) ?? 0 }] : []),
  ];
}

/** Asks about each thing that blkid knows before a new volume takes its place. The caller overwrites the start. */
export async function confirmWiping(
  lvm: Session,
  path: string,
  placeOn: (host: Host) => Place | undefined,
  ...refusal: string[]
): Promise<void> {
  let left = 0;
  for (const { type, offset } of signaturesOn(placeOn(lvm))) {
    const question = `WARNING: ${type} signature detected on ${path} at offset ${offset}. Wipe it?`;
    if (lvm.given.has('force') || (await lvm.ask(question))) {
      lvm.say(`Wiping ${type} signature on ${path}.`);
      if (type === 'drbd') lvm.change((host) => wipeMirrorMark(placeOn(host)));
    } else {
      lvm.warn(`Aborted wiping of ${type}.`);
      left++;
    }
  }
  if (left > 0) throw new LvmError(`${left} existing signature${left > 1 ? 's' : ''} left on the device.`, ...refusal);
}
