import { type Transfer, UPLOAD_BYTES_MAX } from '../../../engine/terminals/transfer-types';
import { chooseFiles } from '../files/choose-file';
import { showError } from '../state/actions';
import { engine } from '../state/engine';
import { useTransfer } from './state';
import { targetOf } from './target';

async function uploadOne(machine: string, file: File): Promise<Transfer | null> {
  if (file.size > UPLOAD_BYTES_MAX) return { machine, path: file.name, problem: 'too-large' };
  // A folder passes for a file until it is read.
  const bytes = await file.arrayBuffer().catch(() => null);
  if (!bytes) return { machine, path: file.name, problem: 'not-regular' };
  // macOS gives Hangul names as separate jamo, which nobody could type.
  const [name, content] = [file.name.normalize('NFC'), new Uint8Array(bytes).toBase64()];
  const send = (replace: boolean) =>
    engine().ask('file.upload', { terminal: targetOf(machine).id, file: { name, content, replace } });
  const first = await send(false);
  if (first.problem !== 'EEXIST') return first;
  const replace = await new Promise<boolean>((answer) =>
    useTransfer.setState({ shown: { kind: 'replace', machine, file: first, answer } }),
  );
  useTransfer.setState({ shown: null });
  return replace ? send(true) : null;
}

/** Copies files into the directory of the shell in a machine's terminal. It asks before it overwrites one. */
export async function uploadFiles(machine: string, chosen: readonly File[], openInstead?: () => void): Promise<void> {
  const files: Transfer[] = [];
  for (const file of chosen) {
    const result = await uploadOne(machine, file);
    if (result) files.push(result);
  }
  useTransfer.setState({ shown: files.length > 0 ? { kind: 'uploaded', machine, files, openInstead } : null });
  if (files.every(({ problem }) => problem === null)) targetOf(machine).focus();
}

export function chooseUploads(machine: string): void {
  chooseFiles({ multiple: true })
    .then((files) => uploadFiles(machine, files))
    .catch(showError);
}
