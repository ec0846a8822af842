import { type FormEvent, useEffect, useState } from 'react';
import type { Download } from '../../../engine/terminals/transfer-types';
import { useMessages } from '../../messages';
import { download } from '../files/download';
import { showError } from '../state/actions';
import { engine } from '../state/engine';
import { terminalOf } from '../terminals/pool';
import { Dialog } from '../ui/Dialog';
import { transferMessages } from './messages';

const NAMES_MAX = 300;

const read = (machine: string, path: string) =>
  engine().ask('file.download', { terminal: terminalOf(machine).id, path });

const inside = (directory: string, name: string) => `${directory.replace(/\/$/, '')}/${name}`;

/** Saves a file of a machine on the user's computer. It begins in the directory of the terminal's shell. */
export function DownloadDialog({ machine, close }: { machine: string; close: () => void }) {
  const t = useMessages(transferMessages);
  const [directory, setDirectory] = useState<Download | null>(null);
  const [failure, setFailure] = useState<Download | null>(null);
  const [typed, setTyped] = useState('');
  useEffect(() => {
    read(machine, '.').then((found) => (found.problem ? setFailure(found) : setDirectory(found)), showError);
  }, [machine]);

  const open = async (name: string) => {
    const path = directory && !/^[/~]/.test(name) ? inside(directory.path, name) : name;
    const found = await read(machine, path).catch(showError);
    if (!found) return;
    setFailure(found.problem ? found : null);
    if (found.names) {
      setDirectory(found);
      setTyped('');
    } else if (found.bytes) {
      download(found.path.replace(/.*\//, ''), found.bytes, 'application/octet-stream');
      close();
    }
  };
  const submit = (event: FormEvent) => {
    event.preventDefault();
    void open(typed);
  };
  const names = (directory?.names ?? []).toSorted((a, b) => Number(a.startsWith('.')) - Number(b.startsWith('.')));
  return (
    <Dialog title={t.downloadTitle(directory?.machine ?? machine)} close={close} className="transfer-dialog">
      <form className="transfer-path" onSubmit={submit}>
        <input
          data-autofocus
          aria-label={t.path}
          placeholder={t.path}
          spellCheck={false}
          autoCapitalize="off"
          value={typed}
          onChange={({ target }) => setTyped(target.value)}
        />
        <button type="submit" className="button primary" disabled={typed === ''}>
          {t.save}
        </button>
      </form>
      {failure?.problem && (
        <p className="transfer-text transfer-error" role="alert">
          {failure.path}: {t.problem[failure.problem]}
        </p>
      )}
      {directory && (
        <>
          <h3 className="transfer-text">{directory.path}</h3>
          <ul className="transfer-names">
            {[...(directory.path === '/' ? [] : ['../']), ...names.slice(0, NAMES_MAX)].map((name) => (
              <li key={name}>
                <button type="button" title={name === '../' ? t.parent : undefined} onClick={() => open(`./${name}`)}>
                  {name}
                </button>
              </li>
            ))}
          </ul>
          {names.length === 0 && <p>{t.empty}</p>}
          {names.length > NAMES_MAX && <p>{t.more(names.length - NAMES_MAX)}</p>}
        </>
      )}
    </Dialog>
  );
}
