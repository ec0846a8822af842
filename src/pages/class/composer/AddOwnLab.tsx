import { useState } from 'react';
import type { Summary, Syllabus } from '../../../course/syllabus/model';
import type { LabFiles } from '../../../lab/format/files';
import { type Lab, readLab } from '../../../lab/format/read-lab';
import { useMessages } from '../../messages';
import { chooseFile } from '../../shared/files/choose-file';
import { chosenFiles } from '../../shared/files/dropped-files';
import { Dialog } from '../../shared/ui/Dialog';
import { storedLabs } from '../gradebook/tables';
import { labAt } from '../lab-address';
import { addActivity, addOwnLab, type Edit } from './draft';
import { findSimilarLab, labsOf } from './lab-identity';
import { composerMessages } from './messages';
import { SimilarLabDialog } from './SimilarLabDialog';

interface Props {
  readonly syllabus: Syllabus;
  readonly day: number;
  readonly edit: Edit;
  readonly report: (error: unknown) => void;
}

/** Adds a lab from a zip or a link. If the class has a similar one, it asks whether to add or to replace. */
export function AddOwnLab({ syllabus, day, edit, report }: Props) {
  const t = useMessages(composerMessages);
  const [question, setQuestion] = useState<{ lab: Lab; similar: Summary } | null>(null);
  const [asksForLink, setAsksForLink] = useState(false);
  // A lab that has left the course still has its results.
  const known = [...labsOf(syllabus), ...storedLabs().map(({ lab }) => lab)];

  const add = ({ files }: Lab, id: string) => {
    setQuestion(null);
    edit((draft) => addOwnLab(draft, day, id, files));
  };
  const open = (files: LabFiles) => {
    const lab = readLab(null, files);
    const similar = findSimilarLab(lab, known);
    if (similar) setQuestion({ lab, similar });
    else add(lab, lab.id);
  };
  const follow = async (link: string) => {
    setAsksForLink(false);
    const lab = await labAt(link);
    if (typeof lab === 'string') edit((draft) => addActivity(draft, day, { lab }));
    else open(lab);
  };

  return (
    <>
      <button
        type="button"
        className="button"
        onClick={() => chooseFile('.zip', (zip) => void chosenFiles([zip]).then(open).catch(report))}
      >
        {t.addOwn}
      </button>
      <button type="button" className="button" onClick={() => setAsksForLink(true)}>
        {t.byLink.open}
      </button>
      {asksForLink && (
        <Dialog title={t.byLink.title} close={() => setAsksForLink(false)}>
          <form action={(form) => void follow(String(form.get('link'))).catch(report)}>
            <p>{t.byLink.about}</p>
            <div className="composer-bar">
              <input name="link" aria-label={t.byLink.title} size={36} required data-autofocus />
              <button type="submit" className="button primary">
                {t.byLink.add}
              </button>
            </div>
          </form>
        </Dialog>
      )}
      {question && (
        <SimilarLabDialog
          {...question}
          known={known}
          add={(id) => add(question.lab, id)}
          close={() => setQuestion(null)}
        />
      )}
    </>
  );
}
