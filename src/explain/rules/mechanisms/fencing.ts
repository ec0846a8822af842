/** Fencing levels and delays that work against each other. */

import { clustersOf, findNode } from '../../../analysis/facts/clusters';
import { secondsOf } from '../../../analysis/facts/durations';
import { targetsOf } from '../../../analysis/facts/meaning';
import { factOf } from '../../../lab/effects';
import { configuredLevels, configuredLevelsFor, matchesTarget } from '../../../pacemaker/fencer/topology';
import type { World } from '../../../world/world';
import { resourcesOf } from '../difference';
import type { Mechanism, Mechanisms } from './mechanism';

function sharedLevelOf(world: World, machine: string): string[] | undefined {
  const found = findNode(world, machine);
  return found && configuredLevelsFor(found.cluster.cib, found.node.name)?.find(({ length }) => length > 1);
}

const patternHidden: Mechanism = ({ subject }, { world }) => {
  const found = findNode(world, subject);
  if (!found) return false;

  const { cib } = found.cluster;
  const kinds = configuredLevels(cib)
    .filter((level) => matchesTarget(cib, level, found.node.name))
    .map(({ target }) => target.kind);
  return kinds.includes('node') && kinds.some((kind) => kind !== 'node');
};

const levelShared: Mechanism = ({ subject }, { world, cured }) => {
  const own = [...new Set(sharedLevelOf(world, subject))];
  const right = sharedLevelOf(cured, subject) ?? [];
  return own.length > right.length && { devices: own.join(', ') };
};

/** The only delay is on the right device, but too long. */
const lowered: Mechanism = ({ name, has, wants }, { world }) => {
  const delayed = resourcesOf(world).filter(({ parameters }) => Object.hasOwn(parameters, name));
  const seconds = secondsOf(wants) ?? 0;
  return delayed.length === 1 && seconds > 0 && seconds < (secondsOf(has) ?? 0);
};

const devicesOf = (world: World) => resourcesOf(world).filter((each) => each.class === 'stonith');

const targetsIn = (world: World) => new Set(devicesOf(world).flatMap(({ parameters }) => targetsOf(parameters)));

/** Every device has the same fixed delay, and so has every node. */
const equalDelays: Mechanism = (_, { world }) => {
  const delays = devicesOf(world).map(({ parameters }) => parameters.pcmk_delay_base ?? parameters.delay ?? '');
  const [delay, another] = new Set(delays.map((each) => secondsOf(each) ?? 0));
  return !!delay && another === undefined && targetsIn(world).size > 1;
};

/** The device's address is one of a node's own. */
const addressOfNode: Mechanism = ({ has }, { world }) =>
  clustersOf(world).some(({ nodes }) =>
    nodes.some(
      ({ name, machine }) =>
        [name, machine.name].includes(has) ||
        machine.network.nics.some(({ addresses }) => addresses.some(({ address }) => address === has)),
    ),
  );

export const FENCING_MECHANISMS: Mechanisms = {
  'pattern-hidden': patternHidden,
  'level-shared': levelShared,
  'level-split': ({ subject }, { world, cured }) => !sharedLevelOf(world, subject) && !!sharedLevelOf(cured, subject),
  'priority-fencing': (_, { cured }) => factOf(cured, 'cluster', 'property priority-fencing-delay').now !== false,
  'equal-delays': equalDelays,
  lowered,
  'address-of-node': addressOfNode,
  'no-fence-device': (_, { world }) => devicesOf(world).length === 0,
};
