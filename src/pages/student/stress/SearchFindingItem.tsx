import type { SearchFinding } from '../../../search/finding';
import { searchMessages } from '../../../search/report-messages';
import type { World } from '../../../world/world';
import { useMessages, useTranslate } from '../../messages';
import { CommandLine } from '../../shared/markdown/CommandLine';
import { act } from '../../shared/state/actions';
import { Labelled } from './Findings';
import { stressMessages } from './messages';
import { Story } from './Story';
import { useSearch } from './search-state';

interface Props {
  readonly world: World;
  readonly finding: SearchFinding;
  /** An unfinished drill shows only symptoms. */
  readonly hidesCause: boolean;
}

export function SearchFindingItem({ world, finding, hidesCause }: Props) {
  const t = useMessages(searchMessages);
  const isCancelled = useSearch((state) => state.isCancelled);
  const common = useMessages(stressMessages);
  const translate = useTranslate();
  const { text, title, schedule, when, cause, suspect, advice, dependsOn, others, transcript } = finding;
  return (
    <li>
      <p className="stress-finding">{translate(text)}</p>
      <Labelled label={t.when} text={when} />
      {!hidesCause && (
        <p>
          {t.cause}:{' '}
          {cause
            ? translate(cause.text)
            : suspect
              ? t.suspected(translate(suspect))
              : isCancelled
                ? t.untried
                : t.unknown}
        </p>
      )}
      {!hidesCause && cause && (
        <>
          <p>{common.cure}:</p>
          {cause.commands?.map((command) => (
            <CommandLine key={`${command.machine} ${command.text}`} {...command} />
          ))}
          <p className="stress-note">{t.proof(cause.schedules)}</p>
        </>
      )}
      {!hidesCause && <Labelled label={common.advice} text={advice} />}
      <Labelled label={common.dependsOn} text={dependsOn} isNote />
      <details className="stress-fold">
        <summary>{t.story}</summary>
        <Story result={finding} />
      </details>
      {others.length > 0 && (
        <details className="stress-fold">
          <summary>{t.others}</summary>
          <ul>
            {others.map((other) => (
              <li key={other.en}>{translate(other)}</li>
            ))}
          </ul>
        </details>
      )}
      <details className="stress-fold">
        <summary>{t.transcript}</summary>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls sideways, also by keyboard */}
        <pre tabIndex={0}>{transcript}</pre>
      </details>
      <button
        type="button"
        className="button"
        onClick={() => act.watchScenario({ world, scenario: { title, schedule } })}
      >
        {common.replay}
      </button>
    </li>
  );
}
