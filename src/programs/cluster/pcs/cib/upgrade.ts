import { compareDotted } from '../../../../pacemaker/cib/version';
import { releaseOf } from '../../../../pacemaker/release/profile';
import type { Element } from '../../../../world/xml';
import type { Pcs } from '../context';

/** Raises the schema to the newest where it is older than needed; says whether it did. */
export function upgradeSchema(pcs: Pcs, cib: Element, needed: string): boolean {
  const present = /^pacemaker-(.+)$/.exec(cib.attributes['validate-with'] ?? '')?.[1];
  if (present === undefined || compareDotted(present, needed) >= 0) return false;
  cib.attributes['validate-with'] = releaseOf(pcs.process.world).cib.newestSchema;
  return true;
}
