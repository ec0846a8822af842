/** Links that contain a whole lab. */
import { recover } from '../../../kernel/expected-errors';
import type { LabFiles } from '../../../lab/format/files';
import { LINK_LENGTH_MAX, packLink, SAFE_LINK_LENGTH } from '../../../lab/format/pack';
import { LabError } from '../../../lab/format/problem';
import { studentEdition } from '../../../lab/format/student-edition';
import type { StudioMessages } from '../messages';

/** Null if no browser would open so long a link. */
export function linkTo(page: string, files: LabFiles): string | null {
  const link = new URL(`./${page}#${packLink(files)}`, location.href).href;
  return link.length > LINK_LENGTH_MAX ? null : link;
}

/** Null while the lab can't be read. */
export const editionOf = (files: LabFiles): LabFiles | null => recover(LabError, null, () => studentEdition(files));

/** Why a link may not reach the students. */
export function linkWarnings(link: string, t: StudioMessages): string[] {
  const isLocal = /^(localhost|127\.|\[::1\])/.test(location.hostname);

  return [...(link.length > SAFE_LINK_LENGTH ? [t.linkLong(link.length)] : []), ...(isLocal ? [t.linkLocal] : [])];
}
