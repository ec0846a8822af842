import { PRACTICE_WORLDS } from '../../../authoring/explicit/model';
import { useMessages } from '../../messages';
import { Choice } from '../../shared/notebook/Choice';
import { useNotebook, useNotebookHost } from '../../shared/notebook/context';
import shared from '../../shared/notebook/notebook.module.css';
import { machineChanges } from './machine-changes';
import { exerciseMessages } from './messages';
import { unconfirmedNames } from './unconfirmed-names';

const NODES = { pair: ['node1', 'node2'], trio: ['node1', 'node2', 'node3'] };

export const COUNTS = ['pair', 'trio'] as const;
type Count = (typeof COUNTS)[number];

/** A text that names two nodes may have a third, and goals about all nodes depend on that. */
export function NodeCountQuestion({ count }: { count: Count }) {
  const t = useMessages(exerciseMessages);
  const { session } = useNotebookHost();
  const isOpen = useNotebook((state) => unconfirmedNames(state).length > 0);

  const choose = (chosen: Count) => {
    const { exercise } = session.state;
    const nodes = NODES[chosen];
    session.correct(...(exercise ? machineChanges(exercise, NODES[count], nodes) : []), {
      kind: 'settings',
      settings: { world: PRACTICE_WORLDS[chosen], nodes, invented: undefined },
    });
  };

  return (
    <div className={isOpen ? shared.doubt : undefined}>
      <strong>{t.countQuestion}</strong>
      {isOpen && <p>{t.countUnstated}</p>}
      <Choice
        label={t.countQuestion}
        values={COUNTS}
        names={t.counts}
        chosen={isOpen ? undefined : count}
        choose={choose}
      />
    </div>
  );
}
