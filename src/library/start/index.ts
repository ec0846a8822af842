import { startWorld, UnknownWorldError } from '../../lab/worlds/worlds';
import { withToolSet } from '../../simulation/tool-set';
import type { World } from '../../world/world';
import type { CreateOptions } from '../api';
import { ClusterError } from '../cluster-error';
import type { Source } from './source';

type Settings = Pick<CreateOptions, 'seed' | 'tools' | 'language'>;

/** Builds the world in which a cluster of the library or the command line begins. Throws ClusterError. */
export async function worldFrom(source: Source, { seed = 1, tools, language = 'en' }: Settings): Promise<World> {
  if ('files' in source) return (await import('./real-cluster')).copyOf(source.files, seed, language, tools);

  if ('saved' in source) {
    const { savedWorld } = await import('./saved');
    return withToolSet(await savedWorld(source.saved, source.name), tools);
  }

  if ('site' in source) {
    const { siteWorld } = await import('./site');
    return withToolSet(await siteWorld(source.site, source.name, seed, language), tools);
  }

  try {
    return await withToolSet(await startWorld(source.world, seed), tools);
  } catch (error) {
    if (error instanceof UnknownWorldError) throw new ClusterError('unknown-name', error.message);
    throw error;
  }
}
