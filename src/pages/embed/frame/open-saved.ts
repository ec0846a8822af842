import { getMessages } from '../../messages';
import { engine } from '../../shared/state/engine';
import { useSettings } from '../../shared/state/settings';
import { type FetchedFile, fetchFile } from '../fetch-file';
import { isInElement } from './address';
import { frameMessages } from './messages';
import { listenToParent, tellParent } from './parent';

/** Kept for Start over. */
let file: FetchedFile | undefined;

/** Opens a saved cluster with the checks of any imported file, and returns what is wrong with it. */
export async function openSaved(url: string): Promise<string | null> {
  file ??= await (isInElement ? receiveFile() : downloadFile(url));
  if ('problem' in file) return file.problem;

  const { error } = await engine().ask('import', { bytes: new Uint8Array(file.bytes) });
  return error === null ? null : getMessages(frameMessages).wrongSaved(url, error);
}

function receiveFile(): Promise<FetchedFile> {
  return new Promise((resolve) => {
    listenToParent((message) => {
      if (message.kind === 'saved' && message.bytes instanceof ArrayBuffer) resolve({ bytes: message.bytes });
    });
    tellParent({ kind: 'need-saved' });
  });
}

/** A plain iframe has no script to read for it. Any site may choose the URL, so the reader's cookies stay out of it. */
async function downloadFile(url: string): Promise<FetchedFile> {
  const fetched = await fetchFile('saved', url, useSettings.getState().language, { credentials: 'omit' });
  return 'problem' in fetched ? { problem: `${fetched.problem} ${getMessages(frameMessages).publicFile}` } : fetched;
}
