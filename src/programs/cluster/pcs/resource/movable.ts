import type { Element } from '../../../../world/xml';
import { childNamed } from '../../../../xml/walk';
import { valueIn } from '../cib/nvset';
import type { Pcs } from '../context';
import { error, type Report } from '../reports';
import { isTrue } from '../text';
import { idOf, isClone, parentResource } from './find';
import { noteDevices } from './misplaced';

export type MoveVerb = 'move' | 'ban' | 'clear';

export function isPromotable(resource: Element): boolean {
  if (resource.name === 'master') return true;
  return isClone(resource) && isTrue(valueIn(childNamed(resource, 'meta_attributes'), 'promotable'));
}

/** `--promoted` needs the id of a promotable clone. */
export function checkPromoted(pcs: Pcs, cib: Element, resource: Element): Report[] {
  if (!pcs.options.has('--promoted') || isPromotable(resource)) return [];
  const parent = parentResource(cib, resource);
  const clone = parent && isPromotable(parent) ? ` (${idOf(parent)})` : '';
  return [error(`when specifying --promoted you must use the promotable clone id${clone}`)];
}

/** Of clones and bundles, pcs 0.11.5 moves only the promoted instance. */
export function checkMovable(pcs: Pcs, cib: Element, resource: Element, verb: MoveVerb): Report[] {
  const id = idOf(resource);
  noteDevices(pcs, cib, [id], 'stonith device');
  const reports = checkPromoted(pcs, cib, resource);
  if (verb !== 'move') return reports;
  if (resource.name === 'bundle') return [error('cannot move bundle resources'), ...reports];
  if (!isPromotable(resource)) return isClone(resource) ? [...reports, error('cannot move cloned resources')] : reports;
  if (pcs.options.has('--promoted')) return reports;
  return [error(`to move promotable clone resources you must use --promoted and the promotable clone id (${id})`)];
}
