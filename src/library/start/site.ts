import { LabError, placed, problemText } from '../../lab/format/problem';
import { readSite } from '../../lab/format/site/read-site';
import { declaredWorld } from '../../lab/worlds/declared-world';
import type { Language } from '../../text/translated';
import type { World } from '../../world/world';
import { ClusterError } from '../cluster-error';

/** Builds the machines of a description. Throws ClusterError. */
export async function siteWorld(text: string, file: string, seed: number, language: Language): Promise<World> {
  try {
    const description = readSite(text, file);
    return await placed({ file, line: 1 }, () => declaredWorld('ready', description, seed));
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    throw new ClusterError('invalid-input', error.problems.map((problem) => problemText(problem, language)).join('\n'));
  }
}
