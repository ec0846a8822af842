/** pcs 0.12 also moves clones and bundles, as long as it is clear which instance is meant. */
import type { Element } from '../../../../../../world/xml';
import { clusterNodes } from '../../../cib/nodes';
import type { Pcs } from '../../../context';
import { PcsError } from '../../../errors';
import { error, type Report } from '../../../reports';
import { idOf, isClone, isStonith, multiInstanceParent } from '../../../resource/find';
import { checkPromoted, isPromotable, type MoveVerb } from '../../../resource/movable';
import { whereRunning } from '../../../resource/running';
import { NO_DEVICE } from './kind';

export function checkMovable(pcs: Pcs, cib: Element, resource: Element, verb: MoveVerb): Report[] {
  if (isStonith(resource)) return [NO_DEVICE];
  const parent = multiInstanceParent(cib, resource);
  if (parent?.name === 'bundle' && verb !== 'clear') {
    const text =
      verb === 'move'
        ? 'Resources cannot be moved out of their bundles. If you want to move a bundle'
        : `Resource '${idOf(resource)}' is in a bundle and cannot be banned. If you want to ban the bundle`;
    return [error(`${text}, use the bundle id (${idOf(parent)})`)];
  }
  if (verb === 'move' && parent && !(isPromotable(parent) && pcs.options.has('--promoted'))) {
    const kind = isPromotable(parent) ? 'promotable clone' : 'clone';
    return [error(`to move ${kind} resources you must use the ${kind} id (${idOf(parent)})`)];
  }
  return checkPromoted(pcs, cib, resource);
}

export async function checkInstances(
  pcs: Pcs,
  resource: Element,
  verb: 'move' | 'ban',
  node: string | undefined,
): Promise<void> {
  const isAmbiguous =
    resource.name === 'bundle' ? node === undefined || verb === 'move' : isClone(resource) && node === undefined;
  if (!isAmbiguous) return;
  const id = idOf(resource);
  const roles = await whereRunning(pcs, id);
  if (roles.get('promoted')?.length === 1) return;
  // The resource in a bundle runs on guest nodes, which are not further instances.
  const known = clusterNodes(await pcs.cib()).map(({ name }) => name);
  if (new Set([...roles.values()].flat().filter((name) => known.includes(name))).size <= 1) return;
  const done = verb === 'move' ? 'moved' : 'banned';
  const unless = node === undefined ? ', unless a destination node is specified' : '';
  throw new PcsError(
    `more than one instance of resource '${id}' is running, thus the resource cannot be ${done}${unless}`,
  );
}
