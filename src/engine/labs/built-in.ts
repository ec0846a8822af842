/** The course's labs as a page has them, with the parts of those that have steps. */
import { labs, parts, read } from 'virtual:labs';
import type { LabFiles } from '../../lab/format/files';

export const builtInLabs = [...labs, ...parts];

export async function readBuiltInLab(id: string): Promise<LabFiles> {
  const part = parts.find((each) => each.id === id)?.part;
  if (!part) return read(id);

  const [{ partFiles }, files] = await Promise.all([import('../../lab/steps/part-files'), read(part.of)]);
  return partFiles(files, part, read);
}
