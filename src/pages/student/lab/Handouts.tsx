import { useMessages } from '../../messages';
import { download } from '../../shared/files/download';
import { showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { labMessages } from './messages';

const nameOf = (path: string) => path.slice(path.lastIndexOf('/') + 1);

async function save(path: string): Promise<void> {
  const [content, { bytesOf }] = await Promise.all([
    engine().ask('lab.handout', { path }),
    import('../../../lab/format/files'),
  ]);
  // A generic MIME type keeps the browser from rendering the file and running scripts in it.
  if (content !== null) download(nameOf(path), bytesOf(content), 'application/octet-stream');
}

/** Download buttons for the files that a lab provides. */
export function Handouts({ paths }: { paths: readonly string[] }) {
  const t = useMessages(labMessages);
  if (paths.length === 0) return null;
  return (
    <section className="handouts" aria-label={t.handouts}>
      <h2>{t.handouts}</h2>
      {[...new Set(paths)].map((path) => (
        <button key={path} type="button" className="button" onClick={() => void save(path).catch(showError)}>
          <span aria-hidden="true">↓</span> {nameOf(path)}
        </button>
      ))}
    </section>
  );
}
