import { useEffect, useMemo, useRef } from 'react';
import { corrected } from '../../../../authoring/explicit/correct';
import { fieldsOf } from '../../../../authoring/lab-yaml';
import { useMessages } from '../../../messages';
import { connectNotebook } from '../../../shared/notebook/connect';
import { NotebookContext } from '../../../shared/notebook/context';
import notebook from '../../../shared/notebook/notebook.module.css';
import { Plan } from '../../../shared/notebook/Plan';
import { machineToInspect } from '../../../shared/notebook/readings';
import { Status } from '../../../shared/notebook/Status';
import { NotebookSession } from '../../../shared/notebook/session';
import { mayLeaveMachines, showError } from '../../../shared/state/actions';
import { chosenTools } from '../../../shared/state/tool-choice';
import { saveDraft, useDraft } from './draft';
import styles from './machines.module.css';
import { machineMessages } from './messages';
import { openSite } from './open-site';

async function startAt(session: NotebookSession, step: number): Promise<void> {
  if (!mayLeaveMachines()) return;

  const answer = await session.worldBefore(step);
  const machine = machineToInspect(session.state, step);
  const problems =
    'problems' in answer ? answer.problems : await openSite(useDraft.getState(), { world: answer.value, machine });
  session.store.setState({ problems });
}

/** Plays the pasted guide on the machines of the table. Corrections go into the guide's text. */
export default function GuideNotebook({ close }: { close: () => void }) {
  const t = useMessages(machineMessages);
  const back = useRef<HTMLButtonElement>(null);
  const host = useMemo(() => {
    const session = new NotebookSession({
      id: 'guide',
      isGuide: true,
      tools: chosenTools(),
      connect: connectNotebook,
      onError: showError,
    });
    return { session, openTerminal: (step: number) => void startAt(session, step).catch(showError) };
  }, []);

  useEffect(() => {
    const { session } = host;
    const { description, guide } = useDraft.getState();
    if (!guide) return;

    back.current?.focus();
    session.open(corrected(guide.text, { kind: 'settings', settings: { site: fieldsOf(description) } }));
    const stopSaving = session.store.subscribe(({ text }, before) => {
      if (text !== before.text) saveDraft({ description, guide: { ...guide, text } });
    });

    return () => {
      stopSaving();
      session.stop();
    };
  }, [host]);

  return (
    <NotebookContext value={host}>
      <div className={`${notebook.notebook} ${styles.notebook}`}>
        <div>
          <Plan />
        </div>
        <div className={`${notebook.summary} ${styles.status}`}>
          <button type="button" ref={back} className="button primary" onClick={close}>
            {t.backToMachines}
          </button>
          <p className={notebook.note}>{t.correctionsKept}</p>
          <Status />
        </div>
      </div>
    </NotebookContext>
  );
}
