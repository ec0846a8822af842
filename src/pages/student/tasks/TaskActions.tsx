import { parseTaskCode } from '../../../drills/tasks/code';
import type { LabView } from '../../../engine/view';
import { useMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { ShareButton } from '../drills/ShareButton';
import { taskMessages } from './messages';
import { showTaskHint } from './task-hint';
import { useKinds } from './use-kinds';

/** In the lab panel's header: a task's hint and its link. */
export default function TaskActions({ lab }: { lab: LabView }) {
  const t = useMessages(taskMessages);

  // No link can name a task of an instructor's own kind.
  const [code = ''] = lab.id.split('@');
  const kind = parseTaskCode(code)?.kind;
  const isBuiltIn = useKinds().kinds.some(({ id }) => id === kind);

  return (
    <>
      {!lab.isOver && (
        <button
          type="button"
          className="quiet-button"
          title={t.hintCounts}
          onClick={() => void showTaskHint().catch(showError)}
        >
          {t.hint}
        </button>
      )}
      {isBuiltIn && <ShareButton code={code} title={t.linkAbout} />}
    </>
  );
}
