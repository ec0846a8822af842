import { lookup, parentPath, readFileIfThere, writeFile } from '../../machine/files';
import type { Machine } from '../../world/machine';

/** What a disk image made here holds: it stands as text in the image file, so that a copy of the file is a copy of it. */
export interface DiskImage {
  template: string;
  /** Bytes. */
  size: number;
  rootPassword: string | null;
  hostname: string | null;
}

/** First bytes of a qcow2 file. */
const MAGIC = 'QFI\u00fb';

/** The image in a file of the hypervisor; null when it isn't one that was made here. */
export function readImage(machine: Machine, path: string): DiskImage | null {
  const text = readFileIfThere(machine, path);
  if (!text?.startsWith(MAGIC)) return null;
  const [template = '', size = '0', rootPassword = '', hostname = ''] = text.slice(MAGIC.length + 1).split('\n');
  return { template, size: Number(size), rootPassword: rootPassword || null, hostname: hostname || null };
}

/** Writes an image file. False when its directory doesn't exist. */
export function writeImage(machine: Machine, path: string, image: DiskImage, time: number): boolean {
  if (lookup(machine, parentPath(path))?.kind !== 'directory') return false;
  const { template, size, rootPassword, hostname } = image;
  const text = [MAGIC, template, String(size), rootPassword ?? '', hostname ?? ''].join('\n');
  const file = writeFile(machine, path, text, { time, mode: 0o644 });
  file.size = Math.round(image.size * 0.07);
  return true;
}
