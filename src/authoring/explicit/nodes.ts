import { isGuessed } from './checksum';
import { PRACTICE_WORLDS, type Settings } from './model';

export const practiceWorldOf = (nodes?: readonly string[]): string =>
  nodes?.toSorted().join() === 'node1,node2' ? PRACTICE_WORLDS.pair : PRACTICE_WORLDS.trio;

/** The changes that answer which nodes the cluster has. What was guessed for other nodes is guessed again. */
export function withStatedNodes(settings: Settings, nodes: readonly string[]): Settings {
  const { world } = settings;
  const isPractice = world === PRACTICE_WORLDS.pair || world === PRACTICE_WORLDS.trio;
  const isOutdated = (field: 'site' | 'before') =>
    isGuessed(settings, field) && nodes.join() !== settings.nodes?.join();

  return {
    nodes,
    invented: undefined,
    ...(isPractice && { world: practiceWorldOf(nodes) }),
    ...(isOutdated('site') && { site: undefined }),
    ...(isOutdated('before') && { before: undefined }),
  };
}
