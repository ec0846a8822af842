import { useMemo, useState } from 'react';
import { packLink } from '../../../lab/format/pack';
import { useMessages } from '../../messages';
import { copyText } from '../../shared/terminals/clipboard';
import { Dialog } from '../../shared/ui/Dialog';
import { useChecks } from '../checks';
import { useDraft } from '../drafts/draft';
import { studioMessages } from '../messages';

/** Mail and messengers begin to cut links off at about so many characters. */
const SAFE_LENGTH = 8_000;

/** The whole lab as one address of the student's page. */
export function LinkDialog({ close }: { close: () => void }) {
  const words = useMessages(studioMessages);
  const { app } = useMessages();
  const files = useDraft((draft) => draft.files);
  const { proof, problems } = useChecks();
  const link = useMemo(() => new URL(`./#${packLink(files)}`, location.href).href, [files]);
  const [copied, setCopied] = useState(false);
  const warnings = [
    problems.length > 0
      ? words.linkProblems
      : (proof?.files !== files || proof.state !== 'holds') && words.linkUnproved,
    link.length > SAFE_LENGTH && words.linkLong(link.length),
    /^(localhost|127\.|\[::1\])/.test(location.hostname) && words.linkLocal,
  ];
  return (
    <Dialog title={words.link} close={close}>
      <p>{words.linkHolds}</p>
      <input
        className="field"
        readOnly
        aria-label={words.link}
        value={link}
        onFocus={({ target }) => target.select()}
      />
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
          {words.forClass}
        </a>
        <a className="button" href={link} target="_blank" rel="noreferrer">
          {words.asStudent}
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
