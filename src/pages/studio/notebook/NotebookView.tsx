import { useMemo } from 'react';
import { useMessages } from '../../messages';
import { Cells } from '../../shared/notebook/Cells';
import { NotebookContext, useNotebook } from '../../shared/notebook/context';
import shared from '../../shared/notebook/notebook.module.css';
import { Plan } from '../../shared/notebook/Plan';
import { needsConfirmation } from '../../shared/notebook/plan-rows';
import { Status } from '../../shared/notebook/Status';
import type { NotebookSession } from '../../shared/notebook/session';
import { useDraft } from '../drafts/draft';
import { Drawer } from './Drawer';
import { showDrawer } from './drawer-state';
import { Goals, StepGoals } from './Goals';
import { HandOut } from './HandOut';
import { Machines } from './Machines';
import { exerciseMessages } from './messages';
import styles from './NotebookView.module.css';
import { OtherSolutions } from './OtherSolutions';
import { Remarks } from './Remarks';
import { TextForm } from './TextForm';

const openTerminal = (step: number) => showDrawer({ kind: 'terminal', step });

export function NotebookView({ session }: { session: NotebookSession }) {
  const host = useMemo(() => ({ session, openTerminal }), [session]);
  return (
    <NotebookContext value={host}>
      <Columns />
    </NotebookContext>
  );
}

function Columns() {
  const t = useMessages(exerciseMessages);
  const files = useDraft((draft) => draft.files);
  const isEmpty = useNotebook(({ text }) => text === '');
  const isUnread = useNotebook(({ exercise, stage }) => !exercise && stage === 'stopped');
  const isPending = useNotebook(({ exercise }) => needsConfirmation(exercise));
  const isEditing = useDraft(({ view }) => view === 'text');

  return (
    <div className={`${shared.notebook} ${styles.view}`}>
      <div className={styles.main}>
        <section className={styles.document} aria-label={t.notebook}>
          {isEditing || isUnread ? (
            <TextForm />
          ) : (
            <>
              <div className={styles.top}>
                <Machines />
                <button type="button" className="button" onClick={() => useDraft.setState({ view: 'text' })}>
                  {t.editText}
                </button>
              </div>
              <Plan goals={<Goals isAsked />} />
              <Cells pictures={files} Grading={StepGoals} />
            </>
          )}
        </section>
        {!isEditing && <Drawer />}
      </div>
      <div className={`${shared.summary} ${styles.side}`}>
        {isEmpty || isEditing ? <p>{isEmpty ? t.pasteNote : t.editNote}</p> : <Status />}
        {!isUnread && !isEditing && (
          <>
            <Remarks />
            {!isPending && <Goals />}
            <OtherSolutions />
            <HandOut />
          </>
        )}
      </div>
    </div>
  );
}
