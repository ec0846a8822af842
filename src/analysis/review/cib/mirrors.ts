/** Which DRBD resource a device such as /dev/drbd1 belongs to. Only DRBD's own files say so, but the constraints suggest it. */

import type { Primitive } from '../../../pacemaker/scheduler/model/resource';
import { INFINITY } from '../../../pacemaker/scheduler/model/score';
import { companionsOf, predecessorsOf } from '../../facts/relations';
import { type Configuration, ofType, parameterOf } from './configuration';

/** Those that the strongest kind of constraint ties a resource to, or else all. */
function tiedMirrors(configuration: Configuration, user: Primitive): Primitive[] {
  const mirrors = ofType(configuration, 'drbd');
  const isBeside = ({ top }: Primitive) =>
    configuration.cluster.constraints.colocations.some(
      ({ dependent, primary, score }) => score >= INFINITY && dependent.top === user.top && primary.top === top,
    );
  const among = (ids: ReadonlySet<string>) => mirrors.filter(({ baseId }) => ids.has(baseId));

  const evidence = [
    mirrors.filter(isBeside),
    among(companionsOf(configuration, user)),
    among(predecessorsOf(configuration, user)),
  ];
  return evidence.find(({ length }) => length > 0) ?? mirrors;
}

/** The DRBD resources of which one has the device. */
export function mirrorsWith(configuration: Configuration, user: Primitive, device: string): Primitive[] {
  const mirrors = ofType(configuration, 'drbd');
  if (device.startsWith('/dev/drbd/by-res/'))
    return mirrors.filter((each) => device.split('/')[4] === parameterOf(configuration, each, 'drbd_resource'));
  if (!device.startsWith('/dev/drbd')) return [];

  // A group's constraint doesn't tell which of its file systems it is meant for.
  const devices = ofType(configuration, 'Filesystem')
    .filter(({ top }) => top === user.top)
    .map((each) => parameterOf(configuration, each, 'device') ?? '')
    .filter((each) => each.startsWith('/dev/drbd'));
  return new Set(devices).size > 1 ? mirrors : tiedMirrors(configuration, user);
}
