import type { LabView } from '../../../engine/view';
import { useMessages, useTranslate } from '../../messages';
import styles from './test-rules.module.css';
import { testRulesMessages } from './test-rules-messages';

const WEAKNESSES = 'weaknesses';

/** Ends a lab's text with all that its test can fail a student for. */
export default function TestRules({ trials }: { trials: NonNullable<LabView['trials']> }) {
  const t = useMessages(testRulesMessages);
  const translate = useTranslate();
  const own = trials.filter(({ id }) => id !== WEAKNESSES);

  return (
    <details className={styles.rules}>
      <summary>{t.title}</summary>
      {own.length > 0 && <Rules lead={t.trials} rules={own.map(({ title }) => translate(title))} />}
      {own.length < trials.length && <Rules lead={t.general} rules={t.rules} />}
    </details>
  );
}

function Rules({ lead, rules }: { lead: string; rules: readonly string[] }) {
  return (
    <>
      <p>{lead}</p>
      <ul>
        {[...new Set(rules)].map((rule) => (
          <li key={rule}>{rule}</li>
        ))}
      </ul>
    </>
  );
}
