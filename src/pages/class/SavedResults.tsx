import { useMessages } from '../messages';
import { useSettings } from '../shared/state/settings';
import { DeleteButton } from './DeleteButton';
import { useRecords } from './gradebook/records';
import { countResults, storedLabs } from './gradebook/tables';
import { SECRET } from './live/secret';
import { classMessages } from './messages';
import { clearAll, reopenLab, useClass } from './state';

/** The labs whose results this browser keeps. */
export function SavedResults() {
  const words = useMessages(classMessages).saved;
  const language = useSettings((settings) => settings.language);
  const open = useClass(({ lab }) => lab?.id);
  const { records, saving } = useRecords();
  if (records.size === 0) return null;
  const labs = storedLabs([...records.values()]).sort((a, b) =>
    a.lab.title[language].localeCompare(b.lab.title[language], language),
  );
  return (
    <section className="class-saved" aria-label={words.title} data-saving={saving}>
      {labs.map((table) => (
        <button
          key={table.lab.id}
          type="button"
          className="button"
          aria-current={table.lab.id === open}
          onClick={() => void reopenLab(table.lab)}
        >
          {table.lab.title[language]} ({countResults(table)})
        </button>
      ))}
      {/* A class server would send everything again. */}
      {!SECRET && (
        <>
          <small>{saving !== 'failed' && words.about}</small>
          <DeleteButton label={words.deleteAll} warning={words.deleteAllText} onDelete={clearAll} />
        </>
      )}
    </section>
  );
}
