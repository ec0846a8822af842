import { findSection } from '../../../../pacemaker/cib/sections';
import { releaseOf } from '../../../../pacemaker/release/profile';
import { runScheduler } from '../../../../pacemaker/scheduler';
import { runs } from '../../../../pacemaker/scheduler/plan/action';
import { textInput } from '../../../../shell/bound';
import type { Element } from '../../../../world/xml';
import { formatXml } from '../../../../xml/format';
import { childNamed, copyElement } from '../../../../xml/walk';
import { IdMaker } from '../cib/ids';
import { waitSilently } from '../cib/live';
import { newElement, removeElement, updateSet } from '../cib/nvset';
import { constraintsOf } from '../constraint/common';
import type { Pcs } from '../context';
import { PcsError } from '../errors';
import { PcsUsageError } from '../router';
import { findResource, idOf, primitivesOf, resourcesOf } from './find';

/** Constraints that relocation makes are called so. */
const PREFIX = 'pcs-relocate-';

interface Relocation {
  readonly id: string;
  readonly node: string;
}

/** The configuration without the stickiness that keeps these resources where they are. */
function withoutStickiness(cib: Element, resources: readonly Element[]): Element {
  const copy = copyElement(cib);
  for (const { attributes } of resources.flatMap((resource) => [resource, ...primitivesOf(resource)])) {
    const resource = findResource(copy, attributes.id ?? '');
    if (!resource) continue;
    updateSet(resource, 'meta_attributes', new Map([['resource-stickiness', '0']]), new IdMaker(copy));
  }
  return copy;
}

const MOVES: readonly string[] = ['start', 'migrate_from', 'promote'];

/** Where the resources would go if nothing kept them, of those that would go somewhere. */
function relocations(pcs: Pcs, cib: Element, resources: readonly Element[]): Relocation[] {
  const { world } = pcs.process;
  const { actions } = runScheduler(withoutStickiness(cib, resources), world.epoch + world.now, {
    release: releaseOf(world),
  }).plan;
  const wanted = new Set(resources.flatMap(primitivesOf).map(idOf));
  const found = new Map<string, string>();
  for (const { resource, task, node, pseudo } of actions.filter(runs)) {
    const id = resource?.baseId ?? '';
    if (pseudo || !node || !MOVES.includes(task) || !wanted.has(id)) continue;
    found.set(id, node.name);
  }
  return [...wanted].flatMap((id) => {
    const node = found.get(id);
    return node === undefined ? [] : [{ id, node }];
  });
}

function chosen(cib: Element, ids: readonly string[]): Element[] {
  if (ids.length === 0) return resourcesOf(cib).children.filter((child) => findResource(cib, idOf(child)) === child);
  return ids.map((id) => {
    const resource = findResource(cib, id);
    if (!resource || resource.name === 'bundle') {
      throw new PcsError(`unable to find a resource/clone/group: ${id}`);
    }
    return resource;
  });
}

function removeConstraints(pcs: Pcs, cib: Element): void {
  const section = findSection(cib, 'constraints');
  for (const constraint of [...(section?.children ?? [])]) {
    if (!section || !idOf(constraint).startsWith(PREFIX)) continue;
    pcs.note(`Removing constraint ${idOf(constraint)}`);
    removeElement(section, constraint);
  }
}

/** Moves resources by constraints, which go again once the resources have moved. */
export function relocate(dry: boolean) {
  return async (pcs: Pcs, args: string[]): Promise<void> => {
    const cib = await pcs.cib();
    const moves = relocations(pcs, cib, chosen(cib, args));
    if (moves.length === 0) return;
    for (const { id, node } of moves) {
      pcs.note(`Creating location constraint: ${id} prefers ${node}=INFINITY`);
      const attributes = { id: `${PREFIX}${id}`, rsc: id, node, score: 'INFINITY' };
      constraintsOf(cib).children.push(newElement('rsc_location', attributes));
    }
    if (!dry) await pcs.push(cib);
    pcs.note('');
    pcs.note('Waiting for resources to move...');
    if (!dry) await waitSilently(pcs, 0);
    pcs.note('');
    const after = dry ? cib : await pcs.cib();
    removeConstraints(pcs, after);
    if (!dry) await pcs.push(after);
  };
}

export async function show(pcs: Pcs, args: string[]): Promise<void> {
  if (args.length > 0) throw new PcsUsageError();
  const cib = await pcs.cib();
  if (!childNamed(cib, 'configuration')) return;
  await pcs.flush();
  const input = textInput(pcs.process, formatXml(withoutStickiness(cib, chosen(cib, []))));
  const { stdout } = await pcs.process.capture(['crm_simulate', '--simulate', '--xml-pipe'], { stdin: input });
  const [told = ''] = stdout.split('\nExecuting Cluster Transition:');
  pcs.print(told.trimEnd());
}

export async function clear(pcs: Pcs, args: string[]): Promise<void> {
  if (args.length > 0) throw new PcsUsageError();
  const cib = await pcs.cib();
  removeConstraints(pcs, cib);
  await pcs.push(cib);
}
