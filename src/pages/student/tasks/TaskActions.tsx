import { useState } from 'react';
import { parseTaskCode } from '../../../drills/tasks/code';
import type { LabView } from '../../../engine/view';
import type { Translated } from '../../../text/translated';
import { useMessages, useTranslate } from '../../messages';
import { showError } from '../../shared/state/actions';
import { Dialog } from '../../shared/ui/Dialog';
import { askDrill } from '../drills/ask';
import { ShareButton } from '../drills/ShareButton';
import { addTaskAttempts } from './attempts';
import { taskMessages } from './messages';
import { useKinds } from './use-kinds';

/** In the lab panel's header: a task's hint and its link. */
export default function TaskActions({ lab }: { lab: LabView }) {
  const t = useMessages(taskMessages);
  const translate = useTranslate();
  const [hint, setHint] = useState<Translated>();

  // No link can name a task of an instructor's own kind.
  const [code = ''] = lab.id.split('@');
  const kind = parseTaskCode(code)?.kind;
  const isBuiltIn = useKinds().kinds.some(({ id }) => id === kind);

  const showHint = async () => {
    const task = (await askDrill('taskKey'))?.tasks[0];
    if (!task) return;

    addTaskAttempts([{ lab: lab.id, kind: task.kind, skill: task.skill, isHinted: true, outcome: 'open' }]);
    setHint(task.hint);
  };

  return (
    <>
      {!lab.isOver && (
        <button
          type="button"
          className="quiet-button"
          title={t.hintCounts}
          onClick={() => void showHint().catch(showError)}
        >
          {t.hint}
        </button>
      )}
      {isBuiltIn && <ShareButton code={code} title={t.linkAbout} />}
      {hint && (
        <Dialog title={t.hint} close={() => setHint(undefined)}>
          <p>{translate(hint)}</p>
          <p>{t.moreHelp}</p>
        </Dialog>
      )}
    </>
  );
}
