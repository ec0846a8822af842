/** Which tool set a real cluster's CIB is rehearsed with. */

import { compareDotted } from '../pacemaker/cib/version';
import type { ToolSetName } from '../world/tool-set';
import type { Element } from '../world/xml';
import { newerVersion, versionsIn } from './newer-cib';

/** The first versions of Pacemaker 3. */
const FIRST = { release: '3.0.0', featureSet: '3.20.0', schema: '4.0' };

export function toolSetOfCib(cib: Element): ToolSetName {
  const { release, featureSet, schema } = versionsIn(cib);
  const reached = [
    compareDotted(release, FIRST.release),
    compareDotted(featureSet, FIRST.featureSet),
    compareDotted(schema, FIRST.schema),
  ];
  return reached.some((order) => order >= 0) ? 'current' : 'course';
}

/** The version that wrote a CIB, if it is later than the tool set's Pacemaker, by the topic of the note that says so. */
export function laterVersions(cib: Element, tools: ToolSetName): { newer?: string; 'newer-than-3.0'?: string } {
  if (tools === 'course') return { newer: newerVersion(cib) ?? undefined };
  const { release } = versionsIn(cib);
  return compareDotted(release, FIRST.release) > 0 ? { 'newer-than-3.0': release } : {};
}
