/** CIBs of releases after 2.1.5, put as 2.1.5 has them as far as that is possible. */

import { compareDotted } from '../pacemaker/cib/version';
import { COURSE } from '../pacemaker/release/course';
import type { Element } from '../world/xml';
import { descendant, walk } from '../xml/walk';

const RENAMED_OPTIONS = new Map([
  ['fencing-enabled', 'stonith-enabled'],
  ['fencing-action', 'stonith-action'],
  ['fencing-timeout', 'stonith-timeout'],
  ['fencing-watchdog-timeout', 'stonith-watchdog-timeout'],
]);

const optionsOf = (cib: Element): Element[] => [...walk(descendant(cib, 'configuration', 'crm_config') ?? cib)];

export const clusterOption = (cib: Element, name: string): string | null =>
  optionsOf(cib).find(({ attributes }) => attributes.name === name)?.attributes.value ?? null;

const numberIn = (text: string | null | undefined) => /\d+(\.\d+)+/.exec(text ?? '')?.[0] ?? '0';

/** The versions that a CIB names; '0' for one that it doesn't. */
export const versionsIn = (cib: Element) => ({
  release: numberIn(clusterOption(cib, 'dc-version')),
  featureSet: numberIn(cib.attributes.crm_feature_set),
  schema: numberIn(cib.attributes['validate-with']),
});

/** What shows that a newer Pacemaker wrote the CIB; null if nothing does. */
export function newerVersion(cib: Element): string | null {
  const { release, featureSet, schema } = versionsIn(cib);
  if (compareDotted(release, numberIn(COURSE.version)) > 0) return release;
  // Builds of one release differ in the feature set's last number.
  if (compareDotted(featureSet, COURSE.featureSet.replace(/\d+$/, '999')) > 0) return `feature set ${featureSet}`;
  return compareDotted(schema, numberIn(COURSE.cib.newestSchema)) > 0 ? `pacemaker-${schema}` : null;
}

/** Changes the CIB in place. */
export function translateNewer(cib: Element): void {
  // Since 2.1.7 these hold the time at which the node came, or 0.
  for (const { attributes } of descendant(cib, 'status')?.children ?? []) {
    const { in_ccm: member = '', crmd: controller = '' } = attributes;
    if (/^\d+$/.test(member)) attributes.in_ccm = String(member !== '0');
    if (/^\d+$/.test(controller)) attributes.crmd = controller === '0' ? 'offline' : 'online';
  }
  for (const { attributes } of optionsOf(cib)) {
    const earlier = RENAMED_OPTIONS.get(attributes.name ?? '');
    if (earlier) attributes.name = earlier;
    if (attributes.name === 'no-quorum-policy' && attributes.value === 'fence') attributes.value = 'suicide';
  }
}
