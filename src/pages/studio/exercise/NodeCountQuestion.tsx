import { PRACTICE_WORLDS } from '../../../authoring/explicit/model';
import { useMessages } from '../../messages';
import { useNotebook, useNotebookHost } from '../../shared/notebook/context';
import shared from '../../shared/notebook/notebook.module.css';
import { nodeChanges } from './machine-changes';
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
  const answer = isOpen ? undefined : count;

  const choose = (chosen: Count) => {
    const { exercise } = session.state;
    const nodes = NODES[chosen];
    session.correct(...(exercise ? nodeChanges(exercise, NODES[count], nodes) : []), {
      kind: 'settings',
      settings: { world: PRACTICE_WORLDS[chosen], nodes, invented: undefined },
    });
  };

  return (
    <fieldset className={isOpen ? shared.doubt : undefined} aria-label={t.countQuestion}>
      <strong>{t.countQuestion}</strong>
      {isOpen && <p>{t.countUnstated}</p>}
      <div className={shared.buttons}>
        {COUNTS.map((each) => (
          <button
            type="button"
            key={each}
            className={each === answer ? 'button primary' : 'button'}
            aria-pressed={each === answer}
            onClick={() => choose(each)}
          >
            {t.counts[each]}
          </button>
        ))}
      </div>
    </fieldset>
  );
}
