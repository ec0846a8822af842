import { readMedium } from '../../storage/medium';
import type { Machine } from '../../world/machine';
import { contentAt } from '../disks';
import { latestFiles } from './contents';
import type { MirrorCopy } from './storage-view';

/** Read from the disk images, so that the copy of a machine that is off is known too. */
export function mirrorsOf(machines: readonly Machine[]): MirrorCopy[] {
  const host = machines.find(({ kind }) => kind === 'hypervisor');
  if (!host) return [];

  return machines.flatMap(({ name, disks = {} }) => {
    const images = Object.values(disks).map(({ source }) => readMedium(host, source) ?? []);
    const [image, second] = images.filter((extents) => extents.some(({ content }) => content.kind === 'drbd'));
    // One drum stands for all of a machine's mirrored disks, so it can show the files of only one.
    const content = image && !second ? contentAt(image, 0) : undefined;

    return content?.kind === 'filesystem' ? { machine: name, files: latestFiles(content.tree.root) } : [];
  });
}
