import { propertyDefaults } from '../../../../pacemaker/cib/build-defaults';
import { releaseOf } from '../../../../pacemaker/release/profile';
import { PROPERTIES } from '../../pcs/profile/course/property-list';
import type { Session } from '../session';

/** The cluster properties of the installed Pacemaker, each with the default of its build. */
export async function knownProperties({ process }: Session): Promise<Map<string, string | undefined>> {
  const declared = (await releaseOf(process.world).optionLists?.())?.cluster.options ?? PROPERTIES;
  const built = propertyDefaults(process.machine);

  return new Map(declared.map((each) => [each.name, built.get(each.name) ?? each.default]));
}
