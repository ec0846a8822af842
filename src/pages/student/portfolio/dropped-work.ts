import { zipSync } from 'fflate';
import type { ChosenFile } from '../../../engine/incident/protocol';
import { bytesOf, packingOf } from '../../shared/files/read-file';
import { openWorkFile } from './opening';

/** Safari unpacks a zip as it downloads it, so the file of all work may arrive as a folder. */
export async function openDroppedWork(files: readonly ChosenFile[]): Promise<void> {
  const [first] = files;
  if (first && files.length === 1 && (await packingOf(first.file)) === 'zip') return openWorkFile(first.file);
  const zip = files.find(({ path }) => /\.zip$/i.test(path));
  if (zip) return openWorkFile(zip.file);
  const entries = await Promise.all(files.map(async ({ path, file }) => [path, await bytesOf(file)]));
  return openWorkFile(new File([new Uint8Array(zipSync(Object.fromEntries(entries), { level: 0 }))], 'work.zip'));
}
