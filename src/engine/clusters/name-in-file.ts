/** A cluster's name travels in its world file under `backup`, which no release reads as part of the world. */
import * as z from 'zod/mini';
import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { givenName } from './names';

const namedFile = z.object({ backup: z.object({ name: z.object({ en: z.string(), ko: z.string() }) }) });

export const withClusterName = (world: World, name?: Translated): World & { backup?: { name: Translated } } =>
  name ? { ...world, backup: { name } } : world;

/** The name in the text of a valid world file, if it has one. */
export function clusterNameIn(text: string): Translated | undefined {
  const name = namedFile.safeParse(JSON.parse(text)).data?.backup.name;
  const [en, ko] = [givenName(name?.en ?? '')?.en, givenName(name?.ko ?? '')?.ko];
  return en && ko ? { en, ko } : undefined;
}
