import { entryOf } from '../../../kernel/records';
import type { Content } from '../../../world/medium';
import type { Session } from './session';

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

/** Asks before a new volume takes the place of something that blkid knows. */
export async function confirmWiping(
  lvm: Session,
  path: string,
  content: Content | undefined,
  ...refusal: string[]
): Promise<void> {
  const type =
    content?.kind === 'partitions'
      ? content.scheme
      : content && 'signature' in content
        ? content.signature.type
        : undefined;
  if (type === undefined) return;
  const question = `WARNING: ${type} signature detected on ${path} at offset ${entryOf(OFFSETS, type) ?? 0}. Wipe it?`;
  if (!lvm.given.has('force'))
    await lvm.confirm(question, `Aborted wiping of ${type}.`, '1 existing signature left on the device.', ...refusal);
  lvm.say(`Wiping ${type} signature on ${path}.`);
}
