import { getMessages } from '../../messages';
import { chooseFile } from '../../shared/files/choose-file';
import { download } from '../../shared/files/download';
import { bytesOf, packingOf } from '../../shared/files/read-file';
import { mayLeaveMachines, showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { prepareWorld } from '../../shared/state/entry';
import { sessionActions, useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { finaleMessages } from '../finale/messages';
import { showWorkspace } from '../pages';

const timestamp = () => new Date().toISOString().slice(0, 16).replace(/[-:]/g, '').replace('T', '-');

/** The open cluster's name or the lab's id, in letters that every file system takes. */
function workName(): string {
  const { cluster, labId, world } = useSession.getState().view;
  const name = cluster?.name[useSettings.getState().language] ?? labId ?? '';
  return (
    name
      .match(/[\p{L}\p{M}\p{N}]+/gu)
      ?.join('-')
      .match(/^.{1,50}/u)?.[0] ?? world
  );
}

/** Downloads the current world as a file. That of a lab is a backup of the work in it. */
export async function exportWorld(): Promise<void> {
  const lab = useSession.getState().view.lab?.id;
  const page = lab && (await import('../learner-data/page-state')).labState(lab);
  const bytes = await engine().ask('export', { page }).catch(showError);
  if (!bytes) return;
  download(`quorate-${workName()}-${timestamp()}.json.gz`, new Uint8Array(bytes), 'application/gzip');
  if (useSession.getState().view.playback)
    sessionActions.showBriefNotice(() => getMessages(finaleMessages).exportedOwn);
}

/** Opens a file picker and then the chosen file. */
export function importWorld(): void {
  chooseFile('.json,.gz,.zip,application/json,application/gzip', openWorldFile);
}

/** Opens the file of all work, or the backup of one lab or cluster at its machines. A refused file leaves the page as it is. */
export async function openWorldFile(file: File): Promise<void> {
  const packing = await packingOf(file).catch(showError);
  if (packing === undefined) return;
  // Only its name tells what a damaged file was meant to be.
  if (packing === 'zip' || (packing === null && /\.zip$/i.test(file.name)))
    return (await import('../portfolio/opening')).openWorkFile(file);
  if (!mayLeaveMachines()) return;
  const open = async () => {
    const name = file.name.replace(/(\.json)?(\.gz)?$/i, '');
    const answer = await engine().ask('import', { bytes: await bytesOf(file), name });
    if (answer.error === null && answer.restored) {
      const { restored } = answer;
      // Before the lab is shown, because its guided text would end a challenge.
      (await import('../learner-data/page-state')).restoreLabState(restored.lab, restored.page);
      sessionActions.showRestored(restored);
    }
    if (answer.error === null) showWorkspace();
    return answer;
  };
  const answer = await prepareWorld(open, 'file').catch(showError);
  if (!answer || answer.error === null) return;
  sessionActions.showTrouble({ kind: 'import', defect: answer.defect, message: answer.error, detail: file.name });
}

/** Downloads the unreadable saved data unchanged, so that it can be recovered by hand. */
export async function exportBroken(): Promise<void> {
  const text = await engine().ask('broken.export', null);
  if (text !== null) download(`quorate-broken-${timestamp()}.json`, text, 'application/json');
}

export async function discardBroken(): Promise<void> {
  await engine().ask('broken.discard', null);
  sessionActions.showTrouble(null);
}
