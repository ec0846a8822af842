import { useEffect, useRef, useState } from 'react';
import { useMessages, useTranslate } from '../../messages';
import { CommandLine } from '../../shared/markdown/CommandLine';
import type { GoalTest, Outcome, Test } from '../bench/tester';
import { studioMessages } from '../messages';
import { complain } from '../notices';
import { bench, useWorld } from '../world';
import { Mark, Pane } from './Pane';

const LOOK_EVERY_MS = 700;

/** Every check and every hint of the draft, and any expression, against the world as it is. */
export function Tester() {
  const words = useMessages(studioMessages);
  const translate = useTranslate();
  const readable = useWorld(({ standing }) => standing.readable);
  const [expression, setExpression] = useState('');
  const [test, setTest] = useState<Test>({ goals: [], value: null });
  const field = useRef<HTMLInputElement>(null);

  // Goals speak of more than the engine tells the page, of files for one: so it is asked, while somebody looks.
  useEffect(() => {
    let wanted = true;
    const look = async () => {
      if (wanted && !document.hidden && field.current?.offsetParent) {
        const seen = await bench.test(expression);
        if (wanted) setTest(seen);
      }
      if (wanted) setTimeout(() => look().catch(complain), LOOK_EVERY_MS);
    };
    look().catch(complain);
    return () => {
      wanted = false;
    };
  }, [expression]);

  const head = (
    <input
      ref={field}
      className="field"
      spellCheck={false}
      aria-label={words.expression}
      placeholder={`${words.expression}: machines.node1.cluster.online`}
      value={expression}
      onChange={({ target }) => setExpression(target.value)}
    />
  );
  const { value, goals } = test;
  return (
    <Pane name="tester" head={head}>
      {value && (
        <pre className={`value ${'error' in value ? 'is-bad' : ''}`}>
          {'error' in value ? translate(value.error) : JSON.stringify(value.value, null, 2)}
        </pre>
      )}
      {!readable && <p className="soft">{words.noGoals}</p>}
      <ul className="rows">
        {goals.map((goal) => (
          <Goal key={goal.id} goal={goal} />
        ))}
      </ul>
    </Pane>
  );
}

function Condition({ outcome: { source, holds, seen } }: { outcome: Outcome }) {
  const words = useMessages(studioMessages);
  const translate = useTranslate();
  return (
    <div className="condition">
      <Mark good={holds} label={holds ? words.holds : words.fails} /> <code>{source}</code>
      {seen.en !== '' && <pre className="soft">{translate(seen)}</pre>}
    </div>
  );
}

function Goal({ goal }: { goal: GoalTest }) {
  const words = useMessages(studioMessages);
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
            {verdicts.hint} {index + 1}: {translate(nudge)} {given && <span className="tag">{words.givenNow}</span>}
          </summary>
          {when && <Condition outcome={when} />}
          <p>{translate(diagnosis)}</p>
          <CommandLine machine={command.machine} text={command.type} />
        </details>
      ))}
    </li>
  );
}
