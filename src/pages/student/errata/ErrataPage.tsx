import { useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { COURSE_ERRATA, withAdded } from '../../../course/errata/course-errata';
import type { Erratum } from '../../../course/errata/erratum';
import { contentOf } from '../../../lab/format/files';
import { LabError, type Problem, problemText } from '../../../lab/format/problem';
import { useMessages } from '../../messages';
import { bytesOf } from '../../shared/files/read-file';
import { showError } from '../../shared/state/actions';
import { useSettings } from '../../shared/state/settings';
import { addedErrata, keepAddedErrata } from './added-errata';
import { ErrataByPage } from './ErrataByPage';
import { ErrataList } from './ErrataList';
import { KindList } from './KindList';
import { errataMessages } from './messages';
import './errata-page.css';

const FILE = 'errata.yaml';

interface State {
  readonly errata: readonly Erratum[];
  readonly problems?: readonly Problem[];
  readonly isNotKept?: boolean;
}

/** If `read` refuses its file, the errata stay as they were. */
function attempt(read: () => State, errata: readonly Erratum[]): State {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    return { errata, problems: error.problems };
  }
}

function stored(): State {
  const added = addedErrata();
  return attempt(() => ({ errata: added === null ? COURSE_ERRATA : withAdded(FILE, added) }), COURSE_ERRATA);
}

/** All errata in the slides' order, to read, print or extend. */
export default function ErrataPage({ page }: { page?: string }) {
  const t = useMessages(errataMessages);
  const language = useSettings((settings) => settings.language);
  const [{ errata, problems, isNotKept }, setState] = useState(stored);
  const picker = useRef<HTMLInputElement>(null);
  const add = async (file: File) => {
    const bytes = await bytesOf(file);
    const read = (): State => {
      const content = contentOf(FILE, bytes);
      const extended = withAdded(file.name, content);
      keepAddedErrata(content);
      return addedErrata() === content ? { errata: extended } : { errata, isNotKept: true };
    };
    setState(attempt(read, errata));
  };
  const remove = () => {
    keepAddedErrata(null);
    setState(stored());
  };
  return (
    <div className="errata">
      <p>{t.about}</p>
      <div className="errata-actions">
        <button type="button" className="button" onClick={() => print()}>
          {t.print}
        </button>
        <button type="button" className="quiet-button" onClick={() => picker.current?.click()}>
          {t.add}
        </button>
        {addedErrata() !== null && (
          <button type="button" className="quiet-button" onClick={remove}>
            {t.remove}
          </button>
        )}
        <input
          ref={picker}
          type="file"
          accept=".yaml,.yml"
          hidden
          onChange={({ target }) => {
            if (target.files?.[0]) add(target.files[0]).catch(showError);
            // Otherwise choosing the same file after correcting it would be no change.
            target.value = '';
          }}
        />
      </div>
      <div role="status">
        {errata.length > COURSE_ERRATA.length && <p>{t.added(errata.length - COURSE_ERRATA.length)}</p>}
        {isNotKept && <p className="is-warn">{t.notKept}</p>}
        {problems && (
          <>
            <p className="is-warn">{t.refused}</p>
            <pre>{problems.map((problem) => problemText(problem, language)).join('\n')}</pre>
          </>
        )}
      </div>
      <ErrataByPage key={page} wanted={page} errata={errata} />
      {createPortal(
        <div className="errata errata-sheet">
          <h1>{t.printTitle}</h1>
          <ErrataList errata={errata} />
          <KindList />
        </div>,
        document.body,
      )}
    </div>
  );
}
