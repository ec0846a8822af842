import type { Element } from '../../../../../../world/xml';
import { childNamed } from '../../../../../../xml/walk';
import { plural } from '../../../../../kit/text';
import { waitForIdle } from '../../../cib/live';
import { remoteNodes } from '../../../cib/nodes';
import { valueIn } from '../../../cib/nvset';
import type { Pcs } from '../../../context';
import { PcsError } from '../../../errors';
import { error, quoteList, type Report } from '../../../reports';
import { setMeta } from '../../../resource/enable';
import { findResource, idOf, isStonith, RESOURCE_TAGS } from '../../../resource/find';
import { unmanagedAmong } from '../../../resource/managed';
import { whereRunning } from '../../../resource/running';
import { command, PcsUsageError } from '../../../router';
import { applyRemoval, planRemoval, removalLines } from './removal';

const found = (cib: Element, ids: readonly string[]) => ids.flatMap((id) => findResource(cib, id) ?? []);

/** `pcs resource delete` and `pcs stonith delete`, of any number of resources. */
export function deleteCommand(stonith: boolean) {
  return command('--force -f', async (pcs, ids) => {
    if (ids.length === 0) throw new PcsUsageError();
    const twice = [...new Set(ids.filter((id, at) => ids.indexOf(id) !== at))];
    if (twice.length > 0) throw new PcsError(`duplicate ${plural(twice, 'argument')}: ${quoteList(twice)}`);
    const cib = await pcs.cib();
    const [own, other] = stonith ? ['stonith resource', 'resource'] : ['resource', 'stonith resource'];
    const missing = ids.filter((id) => !findResource(cib, id));
    if (missing.length > 0) throw new PcsError(`Unable to find ${plural(missing, own)}: ${quoteList(missing)}`);
    const misplaced = found(cib, ids)
      .filter((resource) => isStonith(resource) !== stonith)
      .map(idOf);
    if (misplaced.length > 0) {
      const instead = `Use 'pcs ${stonith ? 'resource' : 'stonith'} remove' instead.`;
      throw new PcsError(`This command cannot remove ${plural(misplaced, other)}: ${quoteList(misplaced)}. ${instead}`);
    }
    for (const element of planRemoval(cib, found(cib, ids)).removed) pcs.report(...checkNode(cib, element));
    pcs.stopOnErrors();
    await removeResources(pcs, ids);
  });
}

/** Remote and guest nodes have commands of their own. The quote that is missing in one message is missing in pcs too. */
function checkNode(cib: Element, element: Element): Report[] {
  const id = idOf(element);
  const refusal = (kind: string, name: string) => [
    error(`this command is not sufficient for removing a ${kind} node: ${name}, use 'pcs cluster node remove-${kind}'`),
  ];
  if (element.name !== 'primitive') return [];
  if (remoteNodes(cib).some(({ kind, name }) => kind === 'remote' && name === id)) return refusal('remote', `'${id}'`);
  return valueIn(childNamed(element, 'meta_attributes'), 'remote-node') ? refusal('guest', `'${id}`) : [];
}

/** Deletes resources with all that depends on them. In a running cluster they are stopped first. */
export async function removeResources(pcs: Pcs, ids: readonly string[]): Promise<void> {
  let cib = await pcs.cib();
  const removal = planRemoval(cib, found(cib, ids));
  for (const line of removalLines(removal)) pcs.note(line);
  if (pcs.store.file === null && pcs.options.force) {
    pcs.warn(
      'Resources are not going to be stopped before deletion, this may result in orphaned resources being present in the cluster',
    );
  } else if (pcs.store.file === null) {
    await stop(
      pcs,
      cib,
      [...removal.removed].filter(({ name }) => RESOURCE_TAGS.includes(name)),
    );
    cib = await pcs.cib();
  }
  applyRemoval(cib, planRemoval(cib, found(cib, ids)));
  await pcs.push(cib);
}

async function stop(pcs: Pcs, cib: Element, resources: readonly Element[]): Promise<void> {
  const ids = resources.map(idOf);
  pcs.note(`Stopping ${plural(ids, 'resource')} ${quoteList(ids)} before deleting`);
  for (const id of unmanagedAmong(pcs, cib, ids)) pcs.warn(`'${id}' is unmanaged`);
  for (const resource of resources) setMeta(cib, resource, new Map([['target-role', 'Stopped']]));
  await pcs.push(cib);
  await waitForIdle(pcs, 0);
  const running: string[] = [];
  for (const id of ids) if ((await whereRunning(pcs, id)).size > 0) running.push(id);
  if (running.length === 0) return;
  pcs.stopOnErrors(
    error(`Cannot stop ${plural(running, 'resource')} ${quoteList(running)} before deleting`, '--force'),
  );
}

/** Deletes resources that the user did not name, and so lists them first. */
export async function removeListed(pcs: Pcs, ids: readonly string[]): Promise<void> {
  pcs.note(`Removing ${ids.length === 1 ? 'resource' : 'resources'}: ${quoteList(ids)}`);
  await removeResources(pcs, ids);
}
