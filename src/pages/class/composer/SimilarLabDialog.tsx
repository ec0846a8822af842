import type { Summary } from '../../../course/syllabus/model';
import type { Lab } from '../../../lab/format/read-lab';
import { useMessages, useTranslate } from '../../messages';
import { Dialog } from '../../shared/ui/Dialog';
import { hasSameTitle, separateId } from './lab-identity';
import { composerMessages } from './messages';

interface Props {
  readonly lab: Lab;
  readonly similar: Summary;
  readonly known: readonly Summary[];
  /** Gets the id that the lab is to have. */
  readonly add: (id: string) => void;
  readonly close: () => void;
}

/** Asks whether a lab is a new one, or a correction of a similar one. */
export function SimilarLabDialog({ lab, similar, known, add, close }: Props) {
  const t = useMessages(composerMessages).similar;
  const translate = useTranslate();

  const choice = (label: string, isLikely: boolean, choose: () => void) => (
    <button
      type="button"
      className={isLikely ? 'button primary' : 'button'}
      data-autofocus={isLikely || undefined}
      onClick={choose}
    >
      {label}
    </button>
  );

  return (
    <Dialog title={t.title} close={close}>
      <p>{t.about(translate(lab.title), translate(similar.title))}</p>
      <div className="dialog-buttons">
        {choice(t.add, !hasSameTitle(lab, similar), () => add(separateId(lab.id, lab.files, known)))}
        {choice(t.replace, hasSameTitle(lab, similar), () => add(similar.id))}
      </div>
    </Dialog>
  );
}
