import type { CSSProperties } from 'react';
import type { FencePath } from '../../../../../views/stage/fencing/path-view';
import { useMessages } from '../../../../messages';
import { Glyph } from '../../Glyph';
import styles from './fencing.module.css';
import { fenceMessages } from './messages';

const GLYPHS = { passed: 'check', bad: 'cross', warn: 'warning' } as const;

/** One way to fence a node. A fencing in progress travels down it as far as it gets. */
export function Path({ path: { caption, hops, isTried, problem, activity } }: { path: FencePath }) {
  const t = useMessages(fenceMessages);
  const marked = hops.findIndex(({ kind }) => kind === problem?.hop);
  const end = problem && !problem.isSilent ? marked : hops.length - 1;
  const stateAt = (at: number) => {
    if (problem && at === marked) return problem.tone;
    if (at > end) return 'unreached';
    if (hops[at]?.isIdle) return 'untried';
    // What lies behind a silent fault is reached, but does no good.
    return isTried && !(problem?.tone === 'bad' && at > marked) ? 'passed' : 'untried';
  };
  return (
    <div className={styles.path} data-activity={activity?.state}>
      {caption && <p className={styles.caption}>{caption}</p>}
      <ol>
        {hops.map(({ kind, code, text }, at) => {
          const state = stateAt(at);
          return (
            <li
              key={kind}
              data-hop={kind}
              data-state={state}
              data-travelled={(activity?.state === 'running' && at > 0 && at <= end) || undefined}
              style={{ '--at': at } as CSSProperties}
            >
              <small>
                {state !== 'unreached' && state !== 'untried' && (
                  <span role="img" aria-label={t.states[state]}>
                    <Glyph name={GLYPHS[state]} />
                  </span>
                )}
                {t.hops[kind]}
              </small>{' '}
              {code ? <code>{code}</code> : !text && kind === 'machine' && '?'} {text && <span>{text}</span>}
              {kind === 'device' && activity && <strong className={styles.activity}>{activity.text}</strong>}
            </li>
          );
        })}
      </ol>
    </div>
  );
}
