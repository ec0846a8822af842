import type { LabFiles } from '../../../lab/format/files';
import { unpackLink } from '../../../lab/format/pack';
import { LabError } from '../../../lab/format/problem';
import { chosenFiles, entryFiles } from '../../shared/files/dropped-files';
import { fetchLab } from '../../shared/files/fetch-lab';
import { applyChosenTools, mayLeaveMachines, showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { prepareWorld } from '../../shared/state/entry';
import { chooseMode } from '../../shared/state/lab-modes';
import { showLab } from '../dock/panels';
import { clearUrlFragment, useImportState } from './import-state';
import { forgetLastLearner } from './last-learner';

/** Reads a lab and has the engine add and open it. Validation problems go to the import state. */

/** Returns whether the lab is open now. */
export async function importLab(
  read: () => LabFiles | Promise<LabFiles>,
  student?: string,
  mode: string | null = null,
): Promise<boolean> {
  if (!mayLeaveMachines()) return false;
  useImportState.setState({ isOpening: true, problems: [] });
  try {
    return await prepareWorld(async () => {
      const { lab, problems, isOtherLearner } = await engine().ask('lab.add', { files: await read(), student });
      useImportState.setState({ problems });
      if (lab !== null) {
        chooseMode(lab, mode);
        await applyChosenTools();
      }
      if (problems.length === 0) showLab();
      if (isOtherLearner) forgetLastLearner(lab);
      return problems.length === 0;
    });
  } catch (error) {
    if (error instanceof LabError) useImportState.setState({ problems: error.problems });
    else showError(error);
    return false;
  } finally {
    useImportState.setState({ isOpening: false, ticket: undefined });
  }
}

export const openChosen = (files: readonly File[]): Promise<unknown> => importLab(() => chosenFiles(files));

export const openDropped = (entries: readonly (FileSystemEntry | File | null)[]): Promise<unknown> =>
  importLab(() => entryFiles(entries));

/**
 * `#labzip=` embeds a lab. `#laburl=` points to one and stays in the URL, so that a reload fetches the latest version.
 */
export async function openAddress(address: URLSearchParams): Promise<void> {
  const [path, student] = [address.get('laburl'), address.get('student') ?? undefined];
  await importLab(
    () => (path === null ? unpackLink(address.toString()) : fetchLab(path)),
    student,
    address.get('mode'),
  );
  if (path === null) clearUrlFragment();
}
