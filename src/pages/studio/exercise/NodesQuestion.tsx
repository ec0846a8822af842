import { useState } from 'react';
import { useMessages } from '../../messages';
import { useNotebook, useNotebookHost } from '../../shared/notebook/context';
import shared from '../../shared/notebook/notebook.module.css';
import { usePendingEdit } from '../../shared/notebook/pending-edits';
import { stateNodes } from './draft-session';
import { exerciseMessages } from './messages';
import { unconfirmedNames } from './unconfirmed-names';

/** A text that names two nodes may have a third, and goals about all nodes depend on that. */
export function NodesQuestion({ nodes }: { nodes: string }) {
  const t = useMessages(exerciseMessages);
  const { session } = useNotebookHost();
  const doubted = useNotebook((state) => unconfirmedNames(state).join(', '));
  const [typed, setTyped] = useState(nodes);
  const answer = typed.match(/[\w-]+/g) ?? [];
  usePendingEdit(typed !== nodes && answer.join(', ') !== nodes);

  return (
    <form className={doubted ? shared.doubt : undefined} action={() => stateNodes(session, answer)}>
      <label>
        <strong>{t.nodesQuestion}</strong>{' '}
        <input
          required
          pattern="([a-z][a-z0-9\-]*([, ]+|$))+"
          value={typed}
          onChange={({ target }) => setTyped(target.value)}
        />
      </label>
      {doubted && <p>{t.doubted(doubted)}</p>}
      <div className={shared.buttons}>
        <button type="submit" className="button">
          {t.confirmMachines}
        </button>
      </div>
    </form>
  );
}
