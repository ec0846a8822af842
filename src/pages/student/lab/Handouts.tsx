import { useMessages } from '../../messages';
import { download } from '../../shared/files/download';
import { report } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { labMessages } from './messages';

const nameOf = (path: string) => path.slice(path.lastIndexOf('/') + 1);

async function save(path: string): Promise<void> {
  const [content, { bytesOf }] = await Promise.all([
    engine().ask('lab.handout', { path }),
    import('../../../lab/format/files'),
  ]);
  // Of no type that a browser would show, and run the scripts of.
  if (content !== null) download(nameOf(path), bytesOf(content), 'application/octet-stream');
}

/** The files that a lab gives students to keep. */
export function Handouts({ paths }: { paths: readonly string[] }) {
  const words = useMessages(labMessages);
  if (paths.length === 0) return null;
  return (
    <section className="handouts" aria-label={words.handouts}>
      <h2>{words.handouts}</h2>
      {[...new Set(paths)].map((path) => (
        <button key={path} type="button" className="button" onClick={() => void save(path).catch(report)}>
          <span aria-hidden="true">↓</span> {nameOf(path)}
        </button>
      ))}
    </section>
  );
}
