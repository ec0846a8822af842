import type { Part } from '../../../lab/steps/outline';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { askToGoOn } from './actions';
import { steppedMessages } from './messages';
import { Refusal } from './Refusal';
import { useRefusal } from './refusal-state';
import { ask } from './state';
import styles from './stepped.module.css';
import { useIsPassedPart } from './use-part';
import { useParts } from './use-parts';

/** Above a part's main button: the other ways to leave it. */
export default function PartLinks({ part }: { part: Part }) {
  const t = useMessages(steppedMessages);
  const next = useParts(part)[part.position + 1];
  const isPassed = useIsPassedPart();
  const isRefused = useRefusal(({ refusal }) => refusal !== undefined);
  const lacksMachines = useSession(({ view }) =>
    view.lab?.machines.some((name) => !Object.hasOwn(view.machines, name)),
  );
  if (isRefused) return <Refusal />;

  // Later steps would have nothing to type on.
  const skipTo = (to: Part) => (lacksMachines ? ask({ kind: 'catchUp', to }) : void askToGoOn(to));

  return (
    <div className={styles.links}>
      {/* The first part's checkpoint is where everybody begins. */}
      {part.position > 0 && (
        <button type="button" className="quiet-button" onClick={() => ask({ kind: 'catchUp', to: part })}>
          {t.behind}
        </button>
      )}
      {part.kind === 'exercise' && next && (
        <button
          type="button"
          className="quiet-button"
          aria-label={isPassed ? undefined : t.skipExercise}
          onClick={() => skipTo(next)}
        >
          {isPassed ? t.goOnShort : t.skip}
        </button>
      )}
    </div>
  );
}
