/** What crmsh 4.4 writes and Pacemaker 3 no longer takes. Later releases of crmsh may translate it, but none is recorded. */

import { notSimulated } from '../../../../kernel/support';
import { compareDotted } from '../../../../pacemaker/cib/version';
import { releaseOf } from '../../../../pacemaker/release/profile';
import type { Element } from '../../../../world/xml';
import { walk } from '../../../../xml/walk';
import type { Session } from '../session';

const ROLES = new Map([
  ['Master', 'Promoted'],
  ['Slave', 'Unpromoted'],
]);

/** Why the object can't be defined with this world's Pacemaker. */
export function oldFormProblem({ process }: Session, object: Element): string | undefined {
  if (compareDotted(releaseOf(process.world).version, '3') < 0) return undefined;

  if (object.name === 'master') return notSimulated('"ms" with Pacemaker 3', 'clone ... meta promotable=true');
  if (object.name === 'rsc_location' && object.children.filter(({ name }) => name === 'rule').length > 1)
    return notSimulated('a location with several rules with Pacemaker 3', 'one location for each rule');

  const role = [...walk(object)]
    .flatMap(({ attributes }) => [attributes.role, attributes['rsc-role'], attributes['with-rsc-role']])
    .find((each) => each !== undefined && ROLES.has(each));
  return role && notSimulated(`the role ${role} with Pacemaker 3`, ROLES.get(role));
}
