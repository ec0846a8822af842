import { compareDotted } from '../../../../pacemaker/cib/version';
import { releaseOf } from '../../../../pacemaker/release/profile';
import type { Element } from '../../../../world/xml';
import type { Pcs } from '../context';

/** Upgrades a CIB whose schema is older than a feature needs; says whether it did. */
export function upgradeSchema(pcs: Pcs, cib: Element, needed: string): boolean {
  const present = /^pacemaker-(.+)$/.exec(cib.attributes['validate-with'] ?? '')?.[1];
  if (present === undefined || compareDotted(present, needed) >= 0) return false;
  // The caller may hold elements of the CIB, so they stay in place.
  cib.attributes['validate-with'] = releaseOf(pcs.process.world).cib.newestSchema;
  return true;
}

/** The same, with the message of pcs's library commands. */
export function requireSchema(pcs: Pcs, cib: Element, needed: string): void {
  if (upgradeSchema(pcs, cib, needed)) pcs.note('CIB has been upgraded to the latest schema version.');
}
