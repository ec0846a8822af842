import type { PublicView } from '../../../../../engine/view';
import { entryOf } from '../../../../../kernel/records';
import type { ShotView, WaitKind } from '../../../../../views/mechanism-view';
import { useMessages } from '../../../../messages';
import { Countdown } from '../../mechanism/Countdown';
import { mechanismMessages } from '../../mechanism/messages';
import styles from './fencing.module.css';
import { fenceMessages } from './messages';
import '../../mechanism/mechanism.css';

const FENCING_WAITS: readonly WaitKind[] = ['fence-delay', 'fence-agent', 'self-fence'];
const SHOWN_MAX = 2;

/** The fencings under way, and the watchdogs that are running out. */
export function Progress({ view }: { view: PublicView }) {
  const { shots, waits } = view.mechanism;
  return (
    <>
      {waits
        .filter(({ kind }) => kind === 'watchdog')
        .map((wait) => (
          <div key={wait.machine} className={styles.progress}>
            <b>{wait.machine}</b> <Countdown wait={wait} />
          </div>
        ))}
      {shots.map((shot) => (
        <Stages key={shot.target} shot={shot} view={view} />
      ))}
    </>
  );
}

/** From the request to the recovery, which begins only after the confirmation. */
function Stages({ shot: { by, target, state }, view }: { shot: ShotView; view: PublicView }) {
  const t = useMessages(fenceMessages).progress;
  const { step } = useMessages(mechanismMessages);
  const { waits, steps } = view.mechanism;
  const wait = waits.find(({ kind, subject }) => FENCING_WAITS.includes(kind) && subject === target);
  const isByHand = entryOf(view.machines, target)?.fence?.isConfirmed;
  const result = {
    pending: ['ahead', t.confirmation],
    done: ['done', isByHand ? t.byHand : t.confirmed],
    failed: ['failed', t.failed],
    abandoned: ['failed', t.abandoned(by)],
  }[state];

  const planned = steps
    .filter(({ machine, isRunning }) => machine !== target && (state === 'done' || !isRunning))
    .map(({ operation, resource, machine }) => t.step(step[operation](resource), machine));
  const moved = Object.values(view.resources).flatMap(({ id, movedFrom, places: [place] }) =>
    movedFrom === target && place?.state === 'started' ? t.runsOn(id, place.machine) : [],
  );
  const recovery = (state === 'done' && planned.length === 0 ? moved : planned).slice(0, SHOWN_MAX).join(', ');
  return (
    <div className={styles.progress} data-fencing={target}>
      <b>{t.title(target)}</b>
      <ol>
        <li data-state="done">{t.requested}</li>
        {!isByHand && (
          <li data-state={state === 'pending' ? 'current' : state === 'done' ? 'done' : 'failed'}>{t.by(by)}</li>
        )}
        <li data-state={result[0]}>{result[1]}</li>
        {recovery && state !== 'abandoned' && (
          <li data-state={state !== 'done' ? 'ahead' : planned.length > 0 ? 'current' : 'done'}>
            {state === 'done' ? t.recovery : t.waiting}: {recovery}
          </li>
        )}
      </ol>
      {wait && <Countdown wait={wait} />}
    </div>
  );
}
