import { useEffect, useState } from 'react';
import { entryOf } from '../../../kernel/records';
import type { LabFiles } from '../../../lab/format/files';
import { withPictures } from '../../../lab/format/pictures';
import { useMessages } from '../../messages';
import Markdown from '../../shared/markdown/Markdown';
import { showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { isImported } from '../lab/import-state';
import { referenceMessages } from './messages';

/** The guide of a built-in lab. An imported one may be an exam, whose text is not to be read before its clock starts. */
export default function LabReference({ id }: { id: string }) {
  const t = useMessages(referenceMessages);
  const language = useSettings((settings) => settings.language);
  const isKnown = useSession(({ view }) => !isImported(id) && view.labs.some((lab) => lab.id === id));
  const isChallenge = useSession(({ view }) => {
    const mark = entryOf(view.marks, id);
    return mark?.attempt === 'challenge' && !mark.challenge;
  });
  const [files, setFiles] = useState<LabFiles | null>(null);
  useEffect(() => {
    if (isKnown) engine().ask('lab.files', { lab: id }).then(setFiles, showError);
  }, [id, isKnown]);

  if (!isKnown) return <p className="empty">{t.unknown}</p>;
  if (isChallenge) return <p className="empty">{t.inChallenge}</p>;
  if (files === null) return <p className="empty">{t.loading}</p>;
  if (/^variables:/m.test(files['lab.yaml'] ?? '')) return <p className="empty">{t.ownValues}</p>;
  return <Markdown text={withPictures(entryOf(files, `${language}.md`) ?? '', files)} />;
}
