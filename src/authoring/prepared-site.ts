import { readLab } from '../lab/format/read-lab';
import type { TopologyFile } from '../lab/format/schema';
import type { SetupObserver } from '../lab/worlds/lab-world';
import type { Translated } from '../text/translated';
import type { World } from '../world/world';
import { builtStart } from './build/built-start';
import { yamlText } from './lab-yaml';
import { setupOnlyLab } from './partial-lab';

/** A site after the script `before`, as a lab would begin in it, but outside any lab. Throws LabError. */
export async function preparedSite(
  { topology, before }: { topology: TopologyFile; before?: string },
  seed: number,
  observer?: SetupObserver,
): Promise<{ world: World; unsupplied: ReadonlyMap<string, Translated> }> {
  const files = {
    'lab.yaml': yamlText({ world: 'ready', topology }),
    ...(before && { 'before.sh': before }),
  };
  const setup = readLab(null, setupOnlyLab(files));

  const { begun, unsupplied } = await builtStart(files, async () => setup, seed, observer);
  const { lab, ...world } = begun;
  return { world, unsupplied };
}
