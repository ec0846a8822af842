import type { Changes } from '../../../incidents/rehearsal/changes';
import { useMessages } from '../../messages';
import { download } from '../../shared/files/download';
import { rehearsalMessages } from './messages';

const PATCH_FILE = 'rehearsal-patch.xml';

function kindOf(line: string) {
  if (/^(@@|--- |\+\+\+ )/.test(line)) return 'place';
  return line.startsWith('+') ? 'added' : line.startsWith('-') ? 'removed' : undefined;
}

export function ChangeList({ changes }: { changes: Changes | null }) {
  const t = useMessages(rehearsalMessages);
  if (!changes?.difference) return <p>{changes ? t.noChanges : t.notRunning}</p>;
  const { difference, patch, masked } = changes;
  return (
    <>
      <section className="rehearsal-difference" aria-label={t.difference}>
        {difference.split('\n').map((line, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: lines have no identity
          <div key={at} data-kind={kindOf(line)}>
            {line.replace(/^([ +-]) +/, '$1 ')}
          </div>
        ))}
      </section>
      {masked.length > 0 && <p>{t.masked(masked.join(', '))}</p>}
      {patch !== null && (
        <>
          <button type="button" className="button" onClick={() => download(PATCH_FILE, patch, 'application/xml')}>
            {t.download}
          </button>
          <p>
            {t.apply} <code>cibadmin --patch --xml-file {PATCH_FILE}</code>
          </p>
        </>
      )}
    </>
  );
}
