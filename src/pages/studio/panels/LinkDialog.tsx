import { useState } from 'react';
import { isSecretExam } from '../../../course/syllabus/secret-exam';
import { useMessages } from '../../messages';
import { Dialog } from '../../shared/ui/Dialog';
import { useChecks } from '../checks';
import { useDraft } from '../drafts/draft';
import { studioMessages } from '../messages';
import { HandOutLinks } from '../scenario/HandOutLinks';

/** Hands out a lab from *Files*, whose author may do so without a proof. */
export function LinkDialog({ close }: { close: () => void }) {
  const t = useMessages(studioMessages);
  const files = useDraft((draft) => draft.files);
  const { proof, problems } = useChecks();
  const [wantsEdition, setWantsEdition] = useState(true);
  const isProved = proof?.files === files && proof.state === 'holds';

  if (isSecretExam(files))
    return (
      <Dialog title={t.link} close={close}>
        <p>{t.linkSecretExam}</p>
      </Dialog>
    );

  return (
    <Dialog title={t.link} close={close}>
      {!isProved && <p className="is-warn">{problems.length > 0 ? t.linkProblems : t.linkUnproved}</p>}
      <p>
        <label>
          <input type="checkbox" checked={wantsEdition} onChange={() => setWantsEdition(!wantsEdition)} />{' '}
          {t.studentEdition}
        </label>
      </p>
      <HandOutLinks key={String(wantsEdition)} mayHandOut withSolutions={!wantsEdition} />
    </Dialog>
  );
}
