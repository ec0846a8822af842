import { useEffect, useRef, useState } from 'react';
import { stringify } from 'yaml';
import { useMessages, useTranslate } from '../../messages';
import { CommandLine } from '../../shared/markdown/CommandLine';
import { studioMessages } from '../messages';
import { showErrorNotice } from '../notices';
import type { GoalTest, Outcome, Test } from '../sandbox/tester';
import { sandbox, useSandbox } from '../sandbox-client';
import { StatusMark } from '../scenario/StatusMark';
import { Pane } from './Pane';

const POLL_INTERVAL_MS = 700;

/** Evaluates the draft's checks and hints, and any expression, against the current world. */
export function Tester() {
  const t = useMessages(studioMessages);
  const translate = useTranslate();
  const readable = useSandbox(({ status }) => status.readable);
  const [expression, setExpression] = useState('');
  const [test, setTest] = useState<Test>({ goals: [], value: null });
  const field = useRef<HTMLInputElement>(null);

  // Goals depend on state that the view doesn't include, such as files, so poll while the panel is visible.
  useEffect(() => {
    let wanted = true;
    const poll = async () => {
      if (wanted && !document.hidden && field.current?.offsetParent) {
        const result = await sandbox.test(expression);
        if (wanted) setTest(result);
      }
      if (wanted) setTimeout(() => poll().catch(showErrorNotice), POLL_INTERVAL_MS);
    };
    poll().catch(showErrorNotice);
    return () => {
      wanted = false;
    };
  }, [expression]);

  const head = (
    <input
      ref={field}
      className="field"
      spellCheck={false}
      aria-label={t.expression}
      placeholder={`${t.expression}: machines.node1.cluster.online`}
      value={expression}
      onChange={({ target }) => setExpression(target.value)}
    />
  );
  const { value, goals } = test;
  return (
    <Pane name="tester" head={head}>
      {value && (
        <pre className={`value ${'error' in value ? 'is-bad' : ''}`}>
          {'error' in value ? translate(value.error) : stringify(value.value)}
        </pre>
      )}
      {!readable && <p className="soft">{t.noGoals}</p>}
      <ul className="rows">
        {goals.map((goal) => (
          <Goal key={goal.id} goal={goal} />
        ))}
      </ul>
    </Pane>
  );
}

function Condition({ outcome: { source, holds, evidence: result } }: { outcome: Outcome }) {
  const t = useMessages(studioMessages);
  const translate = useTranslate();
  return (
    <div className="condition">
      <StatusMark status={holds ? 'good' : 'bad'} label={holds ? t.holds : t.fails} /> <code>{source}</code>
      {result.en !== '' && <pre className="soft">{translate(result)}</pre>}
    </div>
  );
}

function Goal({ goal }: { goal: GoalTest }) {
  const t = useMessages(studioMessages);
  const verdicts = useMessages().lab;
  const translate = useTranslate();
  const { id, text, verdict, reason } = goal;
  return (
    <li data-goal={id} data-verdict={verdict}>
      <p>
        <span className={`tag tag-${verdict}`}>{verdicts[verdict]}</span> <strong>{translate(text)}</strong>
      </p>
      <p className="soft">{translate(reason)}</p>
      {[...goal.checks.entries()].map(([index, check]) => (
        <Condition key={index} outcome={check} />
      ))}
      {[...goal.hints.entries()].map(([index, { when, given, nudge, diagnosis, command }]) => (
        <details key={index}>
          <summary>
            {verdicts.hint} {index + 1}: {translate(nudge)} {given && <span className="tag">{t.givenNow}</span>}
          </summary>
          {when && <Condition outcome={when} />}
          <p>{translate(diagnosis)}</p>
          {command && <CommandLine machine={command.machine} text={command.type} />}
        </details>
      ))}
    </li>
  );
}
