import { useMemo, useState } from 'react';
import { packLink } from '../../../lab/format/pack';
import { useMessages } from '../../messages';
import { copyText } from '../../shared/terminals/clipboard';
import { Dialog } from '../../shared/ui/Dialog';
import { useChecks } from '../checks';
import { useDraft } from '../drafts/draft';
import { studioMessages } from '../messages';

/** Mail and chat applications start truncating links at about this length. */
const SAFE_LENGTH = 8_000;

/** Shows a link to the student page that embeds the whole lab. */
export function LinkDialog({ close }: { close: () => void }) {
  const t = useMessages(studioMessages);
  const { app } = useMessages();
  const files = useDraft((draft) => draft.files);
  const { proof, problems } = useChecks();
  const link = useMemo(() => new URL(`./#${packLink(files)}`, location.href).href, [files]);
  const [copied, setCopied] = useState(false);
  const warnings = [
    problems.length > 0 ? t.linkProblems : (proof?.files !== files || proof.state !== 'holds') && t.linkUnproved,
    link.length > SAFE_LENGTH && t.linkLong(link.length),
    /^(localhost|127\.|\[::1\])/.test(location.hostname) && t.linkLocal,
  ];
  return (
    <Dialog title={t.link} close={close}>
      <p>{t.linkHolds}</p>
      <input className="field" readOnly aria-label={t.link} value={link} onFocus={({ target }) => target.select()} />
      {warnings.map(
        (warning) =>
          warning && (
            <p key={warning}>
              <span className="is-warn">{warning}</span>
            </p>
          ),
      )}
      <div className="dialog-buttons">
        <a className="button" href={link.replace('#', 'class.html#')} target="_blank" rel="noreferrer">
          {t.forClass}
        </a>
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
      </div>
    </Dialog>
  );
}
