import { useMemo, useState } from 'react';
import { LINK_LENGTH_MAX } from '../../../lab/format/pack';
import { useMessages } from '../../messages';
import { assignToClass } from '../../shared/state/assigned-lab';
import { copyText } from '../../shared/terminals/clipboard';
import { useDraft } from '../drafts/draft';
import { editionOf, linkTo, linkWarnings } from '../drafts/links';
import { saveStudentZip, saveZip } from '../drafts/saving';
import { studioMessages } from '../messages';
import { showErrorNotice } from '../notices';
import styles from './ScenarioView.module.css';
import { useStepMessages } from './use-step-messages';

/** Without `mayHandOut`, the lab can be tried and saved, but has no link for students. */
export function HandOutLinks({ mayHandOut, withSolutions }: { mayHandOut: boolean; withSolutions?: boolean }) {
  const t = useStepMessages();
  const studio = useMessages(studioMessages);
  const { app } = useMessages();
  const files = useDraft((draft) => draft.files);
  const edition = useMemo(() => (withSolutions ? files : editionOf(files)), [files, withSolutions]);
  const link = useMemo(() => edition && linkTo('', edition), [edition]);
  const [isCopied, setCopied] = useState(false);

  return (
    <div className={styles.handOut}>
      {!edition && <p className="is-bad">{studio.linkUnreadable}</p>}
      {mayHandOut && edition && (
        <>
          <div className={styles.actions}>
            <button
              type="button"
              className="button primary large"
              onClick={() => assignToClass(files).catch(showErrorNotice)}
            >
              {t.assign}
            </button>
            {link && (
              <>
                <input readOnly aria-label={studio.link} value={link} onFocus={({ target }) => target.select()} />
                <button type="button" className="button large" onClick={() => void copyText(link).then(setCopied)}>
                  {isCopied ? app.copied : t.copyLink}
                </button>
              </>
            )}
          </div>
          {(link ? linkWarnings(link, studio) : [studio.linkTooLong(LINK_LENGTH_MAX)]).map((warning) => (
            <p key={warning} className="soft">
              {warning}
            </p>
          ))}
        </>
      )}
      <div className={styles.actions}>
        {link && (
          <a className="button large" href={link} target="_blank" rel="noreferrer">
            {t.tryAsStudent}
          </a>
        )}
        {mayHandOut && (
          <button type="button" className="button large" onClick={() => saveStudentZip().catch(showErrorNotice)}>
            {studio.asStudentZip}
          </button>
        )}
        <button type="button" className="button large" onClick={() => saveZip().catch(showErrorNotice)}>
          {t.saveZip}
        </button>
      </div>
      <p className="soft">{withSolutions ? studio.linkHolds : t.zipNote}</p>
    </div>
  );
}
