import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { withAttributes } from '../../xml/tree';
import { readStoredCib, rewriteStoredCib } from '../cib/disk';
import { liveCib } from '../cib/live';
import { hasController, isMember } from '../cib/node-state';
import { upgradeCib } from '../cib/upgrade';
import { installCib } from '../cib/write';
import { presenceFacts } from '../controller/presence';
import { buildOf } from './build';
import { releaseOf } from './profile';

const FEATURE_SET_ATTRIBUTE = '#feature-set';

/**
 * Makes the clusters of a draft world look as if the world's release had built them: the CIBs in memory and on disk get
 * its schema, feature set and version. No counter moves and no daemon is told, so nothing starts or stops.
 */
export function adoptRelease(world: World): void {
  // Members of a partition share one CIB, and recognise that by identity.
  const converted = new Map<Element['children'], Element['children']>();
  for (const machine of Object.values(world.machines)) {
    const stored = readStoredCib(machine);
    if (stored.found === 'good') rewriteStoredCib(world, machine, convert(stored.cib, world, machine));
    const live = liveCib(machine);
    if (!live || !machine.pacemaker) continue;
    const cib = convert(live, world, machine);
    const children = converted.get(live.children) ?? cib.children;
    converted.set(live.children, children);
    installCib(machine.pacemaker, { ...cib, children });
    for (const attributes of Object.values(machine.pacemaker.attributes)) {
      const featureSet = attributes[FEATURE_SET_ATTRIBUTE];
      if (featureSet) featureSet.value = releaseOf(world).featureSet;
    }
  }
}

function convert(cib: Element, world: World, machine: Machine): Element {
  const release = releaseOf(world);
  const { version, build } = buildOf(world, machine);
  const values = new Map([
    ['dc-version', `${version}-${build}`],
    [FEATURE_SET_ATTRIBUTE, release.featureSet],
  ]);
  const restamp = (element: Element): Element => {
    const { name = '', crm_feature_set: featureSet } = element.attributes;
    const value = element.name === 'nvpair' ? values.get(name) : undefined;
    if (value !== undefined) return withAttributes(element, { value });
    const isClusterNode = element.name === 'node_state' && element.attributes.remote_node === undefined;
    const stamped = withAttributes(element, {
      ...(featureSet && { crm_feature_set: release.featureSet }),
      ...(isClusterNode && presenceFacts(world, undefined, presenceIn(element))),
    });
    return { ...stamped, children: element.children.map(restamp) };
  };
  return restamp(upgradeCib(cib, release).cib);
}

const presenceIn = (state: Element) => ({
  ...(state.attributes.in_ccm !== undefined && { member: isMember(state) }),
  ...(state.attributes.crmd !== undefined && { controller: hasController(state) }),
});
