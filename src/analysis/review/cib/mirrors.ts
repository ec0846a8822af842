/** Which DRBD resource a device such as /dev/drbd1 belongs to. Only DRBD's own files say so, but the constraints suggest it. */

import type { Primitive } from '../../../pacemaker/scheduler/model/resource';
import { INFINITY } from '../../../pacemaker/scheduler/model/score';
import { type Configuration, ofType, parameterOf } from './configuration';

/**
 * Those that the resource is colocated with, or else ordered after, or else all.
 * A chain of constraints is no evidence, since it may lead through another file system to that one's mirror.
 */
function tiedMirrors(configuration: Configuration, user: Primitive): Primitive[] {
  const { colocations, orderings } = configuration.cluster.constraints;
  const mirrors = ofType(configuration, 'drbd');

  const isBeside = ({ top }: Primitive) =>
    colocations.some(({ dependent, primary, score }) => {
      const tops = [dependent.top, primary.top];
      return score >= INFINITY && tops.includes(user.top) && tops.includes(top);
    });
  const isBefore = ({ top }: Primitive) =>
    orderings.some(
      (each) =>
        each.form === 'pair' &&
        each.direction === 'forward' &&
        each.first.resource.top === top &&
        each.next.resource.top === user.top,
    );

  return [mirrors.filter(isBeside), mirrors.filter(isBefore)].find(({ length }) => length > 0) ?? mirrors;
}

/** Whether it is a DRBD device whose path doesn't name its resource. */
const isUnnamedMirror = (device: string): boolean =>
  device.startsWith('/dev/drbd') && !device.startsWith('/dev/drbd/by-res/');

/** The DRBD resources of which one has the device. */
export function mirrorsWith(configuration: Configuration, user: Primitive, device: string): Primitive[] {
  const mirrors = ofType(configuration, 'drbd');
  if (device.startsWith('/dev/drbd/by-res/'))
    return mirrors.filter((each) => device.split('/')[4] === parameterOf(configuration, each, 'drbd_resource'));
  if (!isUnnamedMirror(device)) return [];

  // A group's constraint doesn't tell which of its file systems it is meant for.
  const devices = ofType(configuration, 'Filesystem')
    .filter(({ top }) => top === user.top)
    .map((each) => parameterOf(configuration, each, 'device') ?? '')
    .filter((each) => each.startsWith('/dev/drbd'));
  return new Set(devices).size > 1 ? mirrors : tiedMirrors(configuration, user);
}
