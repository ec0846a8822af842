/** Links that contain a whole lab. */
import type { LabFiles } from '../../../lab/format/files';
import { packLink, SAFE_LINK_LENGTH } from '../../../lab/format/pack';
import { LabError } from '../../../lab/format/problem';
import { studentEdition } from '../../../lab/format/student-edition';
import type { StudioMessages } from '../messages';

export const linkTo = (page: string, files: LabFiles) => new URL(`./${page}#${packLink(files)}`, location.href).href;

/** Null while the lab can't be read. */
export function editionOf(files: LabFiles): LabFiles | null {
  try {
    return studentEdition(files);
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    return null;
  }
}

/** Why a link may not reach the students. */
export function linkWarnings(link: string, t: StudioMessages): string[] {
  const isLocal = /^(localhost|127\.|\[::1\])/.test(location.hostname);

  return [...(link.length > SAFE_LINK_LENGTH ? [t.linkLong(link.length)] : []), ...(isLocal ? [t.linkLocal] : [])];
}
