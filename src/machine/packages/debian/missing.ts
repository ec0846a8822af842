import { namesIn, notSimulated } from '../../../kernel/support';
import { baseName } from '../../files';
import { debianCatalogue } from '../catalogue';
import { UNSIMULATED_CONTENTS } from '../unsimulated/contents';
import { ownersOf } from '../unsimulated/owners';
import { isUnsimulatedOnDebian } from './unsimulated';

/** Commands and units of Debian's own packages. */
const UNSIMULATED = `a2query aa-complain aa-disable aa-status add-apt-repository apt-add-repository addgroup debconf-set-selections
  dhclient gpg ifquery invoke-rc.d locale-gen mkfs.ocfs2 o2cb tgt-admin tgtadm update-alternatives
  update-grub ha_logger hb_report lrmadmin meatclient stonith`;

/** The message for a real command or unit that no simulated Debian package has. */
export function missingOnDebian(name: string): string | undefined {
  const isOffered = [...debianCatalogue.values()].some(({ files }) =>
    files?.some(({ path }) => /\/(s?bin|system)\//.test(path) && baseName(path) === name),
  );
  if (isOffered) return undefined;
  if (namesIn(UNSIMULATED).includes(name)) return notSimulated(name);

  const listed = Object.entries(UNSIMULATED_CONTENTS).flatMap(([owner, names]) =>
    namesIn(names).includes(name) ? owner : [],
  );
  const lacking = [name.replace(/\.service$/, ''), ...listed, ...ownersOf(name)].find(isUnsimulatedOnDebian);
  if (lacking) return notSimulated(`the package ${lacking}`);
  return listed.length > 0 ? notSimulated(name) : undefined;
}
