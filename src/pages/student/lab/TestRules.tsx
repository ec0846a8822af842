import type { LabView } from '../../../engine/view';
import { useMessages, useTranslate } from '../../messages';
import { usePolicy } from '../../shared/state/policy';
import styles from './test-rules.module.css';
import { testRulesMessages } from './test-rules-messages';
import { WEAKNESS_RULES } from './weakness-rules';

const WEAKNESSES = 'weaknesses';

/** Ends a lab's text with what its test can fail a student for. */
export default function TestRules({ trials }: { trials: NonNullable<LabView['trials']> }) {
  const t = useMessages(testRulesMessages);
  const translate = useTranslate();
  const { showsTrials } = usePolicy();

  const own = trials.filter(({ id }) => id !== WEAKNESSES);
  const general = trials.some(({ id }) => id === WEAKNESSES) ? WEAKNESS_RULES : [];
  const listed = showsTrials ? own : [];
  if (listed.length + general.length === 0) return null;

  return (
    <details className={styles.rules}>
      <summary>{t.title}</summary>
      {listed.length > 0 && <Rules lead={t.trials} rules={listed.map(({ title }) => translate(title))} />}
      {listed.length < own.length && <p>{t.hiddenTrials}</p>}
      {general.length > 0 && <Rules lead={t.general} rules={general.map((rule) => t.rules[rule])} />}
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
