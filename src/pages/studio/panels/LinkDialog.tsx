import { useMemo, useState } from 'react';
import { isSecretExam } from '../../../course/syllabus/secret-exam';
import { LINK_LENGTH_MAX } from '../../../lab/format/pack';
import { useMessages } from '../../messages';
import { copyText } from '../../shared/terminals/clipboard';
import { Dialog } from '../../shared/ui/Dialog';
import { useChecks } from '../checks';
import { useDraft } from '../drafts/draft';
import { editionOf, linkTo, linkWarnings } from '../drafts/links';
import { studioMessages } from '../messages';

/** Shows a link to the student page that embeds the lab, with or without its solutions. */
export function LinkDialog({ close }: { close: () => void }) {
  const t = useMessages(studioMessages);
  const { app } = useMessages();
  const files = useDraft((draft) => draft.files);
  const { proof, problems } = useChecks();
  const [wantsEdition, setWantsEdition] = useState(true);
  const linked = useMemo(() => (wantsEdition ? editionOf(files) : files), [files, wantsEdition]);
  const link = useMemo(() => linked && linkTo('', linked), [linked]);
  const classLink = useMemo(() => linkTo('class.html', files), [files]);
  const [copied, setCopied] = useState(false);
  const warnings = [
    problems.length > 0 ? t.linkProblems : (proof?.files !== files || proof.state !== 'holds') && t.linkUnproved,
    ...linkWarnings(link ?? '', t),
  ];

  if (isSecretExam(files))
    return (
      <Dialog title={t.link} close={close}>
        <p>{t.linkSecretExam}</p>
      </Dialog>
    );

  return (
    <Dialog title={t.link} close={close}>
      <p>{wantsEdition ? t.linkHoldsEdition : t.linkHolds}</p>
      <p>
        <label>
          <input
            type="checkbox"
            checked={wantsEdition}
            onChange={() => {
              setWantsEdition(!wantsEdition);
              setCopied(false);
            }}
          />{' '}
          {t.studentEdition}
        </label>
      </p>
      {link ? (
        <input className="field" readOnly aria-label={t.link} value={link} onFocus={({ target }) => target.select()} />
      ) : (
        <p className="is-bad">{linked ? t.linkTooLong(LINK_LENGTH_MAX) : t.linkUnreadable}</p>
      )}
      {warnings.map(
        (warning) =>
          warning && (
            <p key={warning}>
              <span className="is-warn">{warning}</span>
            </p>
          ),
      )}
      <div className="dialog-buttons">
        {classLink && (
          <a className="button" href={classLink} target="_blank" rel="noreferrer">
            {t.forClass}
          </a>
        )}
        {link && (
          <>
            <a className="button" href={link} target="_blank" rel="noreferrer">
              {t.asStudent}
            </a>
            <button
              type="button"
              className="button primary"
              data-autofocus
              onClick={() => void copyText(link).then(setCopied)}
            >
              {copied ? app.copied : app.copy}
            </button>
          </>
        )}
      </div>
    </Dialog>
  );
}
