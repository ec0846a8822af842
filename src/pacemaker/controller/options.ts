import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { element } from '../../xml/new';
import { ensurePath, updateAt, withAttributes } from '../../xml/tree';
import { descendant } from '../../xml/walk';
import { liveCib } from '../cib/live';
import { editLiveCib } from '../cib/write';
import type { PacemakerMachine } from '../peers';
import { readInterval } from '../scheduler/values/interval';

/** A cluster option as configured in the CIB, ignoring rules; undefined when it isn't set. */
export function clusterOption(cib: Element, name: string): string | undefined {
  const sets = descendant(cib, 'configuration', 'crm_config')?.children ?? [];
  for (const set of sets)
    for (const pair of set.children) if (pair.attributes.name === name) return pair.attributes.value;
  return undefined;
}

/** A cluster option in a machine's live CIB. */
export function liveOption(machine: PacemakerMachine, name: string): string | undefined {
  const cib = liveCib(machine);
  return cib ? clusterOption(cib, name) : undefined;
}

export function timeOption(machine: PacemakerMachine, name: string, otherwise: number): number {
  return readInterval(liveOption(machine, name)) ?? otherwise;
}

/** Sets a cluster property in the live CIB on behalf of the controller. */
export function setOption(world: World, machine: PacemakerMachine, name: string, value: string): void {
  const setId = 'cib-bootstrap-options';
  editLiveCib(world, machine.name, (cib) => {
    const { root, path } = ensurePath(cib, ['configuration', 'crm_config']);
    return updateAt(root, path, (section) => {
      const pair = element('nvpair', { id: `${setId}-${name}`, name, value });
      const at = section.children.findIndex(
        (child) => child.name === 'cluster_property_set' && child.attributes.id === setId,
      );
      if (at < 0)
        return { ...section, children: [element('cluster_property_set', { id: setId }, [pair]), ...section.children] };
      return updateAt(section, [at], (set) => {
        const present = set.children.findIndex((child) => child.attributes.name === name);
        if (present < 0) return { ...set, children: [...set.children, pair] };
        return updateAt(set, [present], (old) => withAttributes(old, { value }));
      });
    });
  });
}
