import type { Obstacle } from '../../../lab/steps/enter';
import { useMessages, useTranslate } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { GoalText } from '../../shared/ui/GoalText';
import { asTask } from '../lab/as-task';
import { steppedMessages } from './messages';
import { closeRefusal, useRefusal } from './refusal-state';
import { ask } from './state';
import styles from './stepped.module.css';

/** Why the next exercise couldn't begin, and the ways out. */
export function Refusal() {
  const t = useMessages(steppedMessages).refusal;
  const { close } = useMessages().app;
  const translate = useTranslate();
  const language = useSettings((settings) => settings.language);
  const refusal = useRefusal((state) => state.refusal);
  if (!refusal) return null;

  const { to, obstacles, isOutdated } = refusal;
  const textOf = ({ kind, goal }: Obstacle) =>
    kind === 'unfinished' || kind === 'broken' ? asTask(translate(goal), language) : translate(goal);

  return (
    <div className={styles.refusal} role="alert">
      <b>{t.title(translate(to.title))}</b>
      {isOutdated && <p>{t.outdated}</p>}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard */}
      <div className={styles.obstacles} tabIndex={0}>
        {[...new Set(obstacles.map(({ kind }) => kind))].map((kind) => (
          <div key={kind}>
            <p>{t[kind]}</p>
            <ul>
              {obstacles
                .filter((obstacle) => obstacle.kind === kind)
                .map(({ goal, reason }) => (
                  <li key={goal.en}>
                    <GoalText text={textOf({ kind, goal })} />
                    {reason && (
                      <small>
                        <GoalText text={translate(reason)} />
                      </small>
                    )}
                  </li>
                ))}
            </ul>
          </div>
        ))}
      </div>
      <div className={styles.links}>
        <button type="button" className="quiet-button" onClick={() => ask({ kind: 'catchUp', to })}>
          {t.catchUp}
        </button>
        <button type="button" className="quiet-button" onClick={closeRefusal}>
          {close}
        </button>
      </div>
    </div>
  );
}
