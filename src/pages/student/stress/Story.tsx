import type { ScenarioResult } from '../../../analysis/stress/run';
import { useMessages, useTranslate } from '../../messages';
import { stressMessages } from './messages';

/** What was done to which node, what the client saw, and that copy's `pcs status`. */
export function Story({ result: { story, status } }: { result: Pick<ScenarioResult, 'story' | 'status'> }) {
  const t = useMessages(stressMessages);
  const translate = useTranslate();
  return (
    <>
      {story.length > 0 && (
        <ol className="stress-story" aria-label={t.story}>
          {story.map(({ ms, by, text }, at) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the list never changes, and lines can repeat
            <li key={at} className={`by-${by}`}>
              <time>{t.seconds((ms / 1000).toFixed(1))}</time> <b>{t.by[by]}</b> <span>{translate(text)}</span>
            </li>
          ))}
        </ol>
      )}
      {status === null && <p>{t.noStatus}</p>}
      {status && (
        <details className="stress-fold">
          <summary>{t.status(status.machine, status.command)}</summary>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls sideways, also by keyboard */}
          <pre tabIndex={0}>{status.text}</pre>
        </details>
      )}
    </>
  );
}
