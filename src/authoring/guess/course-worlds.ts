/** Stages an exercise in one of the course's start worlds. */

import { PRACTICE_WORLDS } from '../explicit/model';
import { ASSUMED } from '../messages';
import { assumesCluster } from '../prerequisites/cluster';
import { foreignResources } from '../prerequisites/resources';
import { hostsOf } from '../site/machines';
import { givesNodeCount } from '../site/node-count';
import { usesCluster } from '../site/roles';
import type { Source } from '../site/source';
import { systemOf } from '../site/system';
import { listedNodes } from './hosts';
import { type Document, passagesFor, type Staging } from './reading';

const NODES = ['node1', 'node2', 'node3'];
const MACHINES = [...NODES, 'node4', 'qdevice'];

/** Prepared clusters, each with the names of its resources. */
const PREPARED: readonly (readonly [world: string, names: RegExp])[] = [
  [PRACTICE_WORLDS.trio, /^(vip|website|web)$/],
  ['after-web', /^web$/],
  ['after-volume', /^(shop|fs|lvm)$/],
  ['after-locking', /^dlm$|gfs2/],
  ['after-mirror-cluster', /drbd/],
  ['after-apache', /^ha_/],
];

const namesIn = (source: Source) => hostsOf(source).map(({ name }) => name);

const saysPair = ({ text }: Source) =>
  givesNodeCount(text, 2) || /\bcluster (of|consists of) node1\S* and node2\b/i.test(text);

/** The nodes of the cluster, if the exercise leaves no doubt about them. */
function statedNodes(source: Source): readonly string[] | undefined {
  const { text, commands } = source;
  const named = NODES.filter((name) => namesIn(source).includes(name));
  if (commands.some((command) => command.includes('pcs cluster setup'))) return listedNodes(commands);
  if (named.includes('node3') || givesNodeCount(text, 3)) return NODES;
  if (saysPair(source)) return NODES.slice(0, 2);
  return named.length > 1 && !usesCluster(commands) ? named : undefined;
}

/** The worlds that an exercise may continue, since it has the course's names and uses their resources without creating them. */
export function continuedWorlds(source: Source): string[] {
  if (!assumesCluster(source) || systemOf(source)) return [];

  const hasOwnNetwork = /\b(?!192\.168\.(90|122)\.|127\.)\d+(\.\d+){3}\b/.test(source.text);
  if (hasOwnNetwork || namesIn(source).some((name) => name !== 'host' && !MACHINES.includes(name))) return [];

  const ids = foreignResources(source);
  const worlds = PREPARED.filter(([, names]) => ids.some((id) => names.test(id))).map(([world]) => world);
  const isPair = statedNodes(source)?.length === 2;
  return worlds.map((world) => (isPair && world === PRACTICE_WORLDS.trio ? PRACTICE_WORLDS.pair : world));
}

/** `given` are the nodes that the front matter states. Any that nothing names become a question. */
export function inCourseWorld(document: Document, world: string, given?: readonly string[]): Staging {
  const { source, matter } = document;
  const stated = given ?? (world === PRACTICE_WORLDS.pair ? NODES.slice(0, 2) : statedNodes(source));
  const nodes = stated?.length ? stated : NODES;
  const invented = stated ? [] : nodes.filter((name) => !(matter.head + source.text).includes(name));

  const cast = { machines: new Map(MACHINES.map((name) => [name, name])), nodes };
  const assumptions = invented.length > 0 ? [ASSUMED.nodes(nodes.join(', '))] : [];
  return { cast, passages: passagesFor(document, cast), nodes, invented, before: '', assumptions };
}
