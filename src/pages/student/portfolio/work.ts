import type { WorkSource } from '../../../engine/persistence/restore-backup';
import type { PortfolioDefect } from '../../../engine/portfolio/file';
import type { MergedLab } from '../../../engine/portfolio/merge';
import type { PortfolioRequests } from '../../../engine/portfolio/requests';
import { engine } from '../../shared/state/engine';
import { prepareWorld } from '../../shared/state/entry';
import { useName } from '../classroom/name';
import { separateClusterScreens } from '../learner-data/cluster-screens';
import { mergePageState, pageState } from '../learner-data/page-state';

export function askPortfolio<Name extends keyof PortfolioRequests>(
  name: Name,
  ...params: Parameters<PortfolioRequests[Name]>
) {
  return engine().ask('portfolio', [name, ...params]) as ReturnType<PortfolioRequests[Name]>;
}

/** All of the learner's work as one file. */
export async function exportWork() {
  const { name, id } = useName.getState();
  // The store is only written on a change, and the id must be the same in the next file.
  useName.setState({ id });
  return askPortfolio('collect', { name, sender: id }, await pageState(), true);
}

/** Adds a file's work to this browser, which then hands in as the file's learner. A file with a defect changes nothing. */
export async function mergeWork(bytes: Uint8Array, source: WorkSource): Promise<MergedLab[] | PortfolioDefect> {
  const file = await askPortfolio('inspect', bytes);
  if (typeof file === 'string') return file;
  return prepareWorld(async () => {
    // Before any lab is shown, because its guided text would end a challenge.
    const { rest, addScreens } = separateClusterScreens(file.page);
    await mergePageState(rest);
    if (file.name.trim() && file.sender) useName.setState({ name: file.name, id: file.sender });

    const merged = await askPortfolio('merge', bytes, source);
    for (const { lab, inFile, outcome } of merged) if (inFile && outcome === 'restored') addScreens(inFile.id, lab);
    return merged;
  }, 'file');
}
