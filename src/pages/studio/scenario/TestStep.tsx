import { useCallback, useState } from 'react';
import { chosenOf, withCheck } from '../../../authoring/scenario/edit';
import type { OwnCheck, Row, Scenario } from '../../../authoring/scenario/model';
import { tellingRows } from '../../../authoring/scenario/telling-rows';
import { useTranslate } from '../../messages';
import { AddCheck } from './AddCheck';
import { Screen } from './Screen';
import { changeScenario, openStep } from './step-actions';
import { TestRow } from './TestRow';
import styles from './TestStep.module.css';
import type { ComparisonState } from './use-comparison';
import { useStepMessages } from './use-step-messages';
import { Waiting } from './Waiting';
import { Watch } from './Watch';

const addCheck = (check: OwnCheck) => changeScenario((scenario) => withCheck(scenario, check));

/** What each fault does to the broken and to the repaired cluster, and what students must achieve under it. */
export function TestStep({ scenario, comparison, progress, error }: { scenario: Scenario } & ComparisonState) {
  const t = useStepMessages();
  const translate = useTranslate();
  const [opened, open] = useState<Row | 'check' | null>(null);
  const close = useCallback(() => open(null), []);

  if (opened === 'check')
    return <AddCheck groups={['service', 'nodes']} machines={scenario.cluster.machines} add={addCheck} close={close} />;
  if (opened) return <Watch scenario={scenario} fault={opened} close={close} />;
  if (error) return <Screen title={t.notCompared}>{error}</Screen>;

  const rows = (comparison ?? progress)?.rows ?? [];
  const shown = tellingRows(rows, scenario.cluster.machines);
  const folded = rows.filter((row) => !shown.includes(row));
  const tested = folded.filter((row) => chosenOf(scenario, row).length > 0);

  const list = (listed: readonly Row[]) => (
    <ul className={styles.rows}>
      {listed.map((row) => (
        <TestRow key={row.id} scenario={scenario} row={row} isFirst={row === shown[0]} watch={() => open(row)} />
      ))}
    </ul>
  );

  const tools = comparison ? (
    <>
      <button type="button" className="button" onClick={() => openStep('repair')}>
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
      {list(shown)}
      {folded.length > 0 && (
        <details className={styles.folded}>
          <summary>{t.unchanged(folded.length, tested.length)}</summary>
          {list(folded)}
        </details>
      )}
    </Screen>
  );
}
