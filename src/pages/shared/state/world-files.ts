import { download } from '../files/download';
import { showError } from './actions';
import { engine } from './engine';
import { prepareWorld } from './entry';
import { useSession } from './session';

const timestamp = () => new Date().toISOString().slice(0, 16).replace(/[-:]/g, '').replace('T', '-');

/** Downloads the current world as a file. */
export async function exportWorld(): Promise<void> {
  const bytes = await engine().ask('export', null).catch(showError);
  if (!bytes) return;
  download(
    `quorate-${useSession.getState().view.world}-${timestamp()}.json.gz`,
    new Uint8Array(bytes),
    'application/gzip',
  );
}

/** Opens a file picker and replaces the current world with the chosen file. */
export function importWorld(): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.accept = '.json,.gz,application/json,application/gzip';
  input.onchange = () => input.files?.[0] && openWorldFile(input.files[0]);
  input.click();
}

export async function openWorldFile(file: File): Promise<void> {
  const open = async () => engine().ask('import', { bytes: new Uint8Array(await file.arrayBuffer()) });
  const answer = await prepareWorld(open, 'stored').catch(showError);
  if (!answer || answer.error === null) return;
  useSession.setState({
    trouble: { kind: 'import', defect: answer.defect, message: answer.error, detail: file.name },
  });
}

/** Downloads the unreadable saved data unchanged, so that it can be recovered by hand. */
export async function exportBroken(): Promise<void> {
  const text = await engine().ask('broken.export', null);
  if (text !== null) download(`quorate-broken-${timestamp()}.json`, text, 'application/json');
}

export async function discardBroken(): Promise<void> {
  await engine().ask('broken.discard', null);
  useSession.setState({ trouble: null });
}
