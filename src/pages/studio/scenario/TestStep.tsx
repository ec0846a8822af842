import { useCallback, useState } from 'react';
import type { Row, Scenario } from '../../../authoring/scenario/model';
import { useTranslate } from '../../messages';
import { AddCheck } from './AddCheck';
import { AddFault } from './AddFault';
import { Screen } from './Screen';
import { TestRow } from './TestRow';
import styles from './TestStep.module.css';
import type { ComparisonState } from './use-comparison';
import { useStepMessages } from './use-step-messages';
import { Waiting } from './Waiting';
import { Watch } from './Watch';

const GROUPS = ['worse', 'differs', 'kept', 'fails'] as const;

/** What each fault does to the broken and to the repaired cluster, and what students must achieve under it. */
export function TestStep({ scenario, comparison, progress, error }: { scenario: Scenario } & ComparisonState) {
  const t = useStepMessages();
  const translate = useTranslate();
  const [opened, open] = useState<Row | 'faults' | 'check' | null>(null);
  const close = useCallback(() => open(null), []);

  if (opened === 'faults') return <AddFault close={close} />;
  if (opened === 'check') return <AddCheck machines={scenario.cluster.machines} close={close} />;
  if (opened) return <Watch scenario={scenario} row={opened} close={close} />;
  if (error) return <Screen title={t.notCompared}>{error}</Screen>;

  const rows = (comparison ?? progress)?.rows ?? [];
  const isAnyWorse = rows.some(({ group }) => group === 'worse');

  const tools = comparison ? (
    <>
      <button type="button" className="button" onClick={() => open('faults')}>
        {t.addFault}
      </button>
      <button type="button" className="button" onClick={() => open('check')}>
        {t.addCheck}
      </button>
    </>
  ) : (
    <Waiting text={progress ? t.played(progress.done, progress.of) : t.preparing} progress={progress} />
  );

  return (
    <Screen title={comparison ? translate(comparison.headline) : t.comparing} tools={tools}>
      {comparison?.problems.map(({ part, line, message }) => (
        <p key={`${part} ${line}`} className="is-bad" role="alert">
          <code>{line}</code> {translate(message)}
        </p>
      ))}
      {rows.length > 0 && (
        <p className={styles.columns} aria-hidden="true">
          <span>{t.sides.broken}</span>
          <span>{t.sides.repaired}</span>
        </p>
      )}
      {GROUPS.filter((group) => rows.some((row) => row.group === group)).map((group) => (
        <section key={group} className={styles.group} aria-label={t.groups[group]}>
          {(group !== 'differs' || isAnyWorse) && <h3>{t.groups[group]}</h3>}
          <ul>
            {rows
              .filter((row) => row.group === group)
              .map((row) => (
                <TestRow key={row.id} scenario={scenario} row={row} watch={() => open(row)} />
              ))}
          </ul>
        </section>
      ))}
    </Screen>
  );
}
