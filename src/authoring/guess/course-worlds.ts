/** Stages an exercise in one of the course's start worlds. */

import { PRACTICE_WORLDS } from '../explicit/model';
import { practiceWorldOf } from '../explicit/nodes';
import { assumesCluster } from '../prerequisites/cluster';
import { foreignResources } from '../site/foreign-resources';
import { findHost, hostsOf } from '../site/machines';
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

/** The worlds that an exercise may continue, since it has the course's names and uses their resources without creating them. */
export function continuedWorlds(source: Source, stated?: readonly string[]): string[] {
  if (!assumesCluster(source) || systemOf(source)) return [];

  const hasOwnNetwork = /\b(?!192\.168\.(90|122)\.|127\.)\d+(\.\d+){3}\b/.test(source.text);
  const hasOwnNames = hostsOf(source, stated).some(({ name }) => name !== 'host' && !MACHINES.includes(name));
  if (hasOwnNetwork || hasOwnNames) return [];

  const ids = foreignResources(source);
  const worlds = PREPARED.filter(([, names]) => ids.some((id) => names.test(id))).map(([world]) => world);
  return worlds.map((world) => (world === PRACTICE_WORLDS.trio ? practiceWorldOf(stated) : world));
}

/** The nodes as the world or the commands give them. */
function nodesIn(world: string, source: Source): readonly string[] {
  const { commands } = source;
  if (world === PRACTICE_WORLDS.pair) return NODES.slice(0, 2);
  if (commands.some((command) => command.includes('pcs cluster setup'))) return listedNodes(commands);

  const named = NODES.filter((name) => findHost(hostsOf(source), name));
  return named.length > 1 && !usesCluster(commands) ? named : NODES;
}

export function inCourseWorld(document: Document, world: string, stated?: readonly string[]): Staging {
  const found = stated ?? nodesIn(world, document.source);
  const nodes = found.length > 0 ? found : NODES;

  const cast = { machines: new Map(MACHINES.map((name) => [name, name])), nodes };
  return { cast, passages: passagesFor(document, cast), nodes, before: '', assumptions: [] };
}
