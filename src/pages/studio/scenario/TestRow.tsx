import { useState } from 'react';
import { chosenOf, withDemandToggled, withoutCheck, withRowTicked } from '../../../authoring/scenario/edit';
import type { Row, Scenario } from '../../../authoring/scenario/model';
import { useTranslate } from '../../messages';
import { FaultDrawing } from '../../shared/tiles/FaultDrawing';
import '../../shared/tiles/tiles.css';
import { useSettings } from '../../shared/state/settings';
import { Icon, PlayIcon } from '../../shared/ui/icons';
import { faultName } from './fault-name';
import { RemoveButton } from './RemoveButton';
import { StatusMark } from './StatusMark';
import { changeScenario } from './step-actions';
import styles from './TestStep.module.css';
import { useStepMessages } from './use-step-messages';

export const SIDES = ['broken', 'repaired'] as const;

interface Props {
  readonly scenario: Scenario;
  readonly row: Row;
  /** The first row shows its demands, as an example of what the others open to. */
  readonly isFirst: boolean;
  readonly watch: () => void;
}

export function TestRow({ scenario, row, isFirst, watch }: Props) {
  const t = useStepMessages();
  const translate = useTranslate();
  const language = useSettings((settings) => settings.language);
  const name = translate(row.name);
  const chosen = chosenOf(scenario, row);
  const [showsDemands, setShowsDemands] = useState(isFirst && chosen.length > 0);
  const { check } = row;
  const hasDemands = row.demands.length > 0;
  // A check is its own only demand.
  const hasChoices = hasDemands && !check;

  const tick = (isTicked: boolean) => {
    changeScenario((latest) => withRowTicked(latest, row, isTicked));
    setShowsDemands(isTicked);
  };

  const toggleDemand = (id: string) => changeScenario((latest) => withDemandToggled(latest, row, id));

  return (
    <li aria-label={name}>
      <div className={styles.row} data-chosen={chosen.length > 0}>
        <input
          type="checkbox"
          aria-label={name}
          checked={chosen.length > 0}
          disabled={!hasDemands}
          onChange={({ target }) => tick(target.checked)}
        />
        <FaultDrawing picture={row.picture} />
        <button
          type="button"
          className={styles.name}
          disabled={!hasChoices}
          aria-expanded={hasChoices && showsDemands}
          onClick={() => setShowsDemands(!showsDemands)}
        >
          {name}
          {hasChoices && (
            <Icon>
              <path d={showsDemands ? 'M4 10l4-4 4 4' : 'M4 6l4 4 4-4'} />
            </Icon>
          )}
        </button>
        {SIDES.map((side) => (
          <span key={side} className={styles.outcome} data-side={t.sides[side]}>
            <StatusMark status={row[side].isGood ? 'good' : 'bad'} label={t.sides[side]} />
            {translate(row[side].text)}
          </span>
        ))}
        {row.actions && (
          <button type="button" className={`icon-button ${styles.watch}`} aria-label={t.watch(name)} onClick={watch}>
            <PlayIcon />
          </button>
        )}
        {check && <RemoveButton name={name} remove={() => changeScenario((latest) => withoutCheck(latest, check))} />}
      </div>
      {row.fault && <p className={styles.remark}>{t.ownFault(faultName(row.fault, language))}</p>}
      {check && (
        <p className={styles.remark}>
          <code>{check.command}</code>
        </p>
      )}
      {row.warnings?.map((warning) => (
        <p key={warning.en} className={styles.remark}>
          {translate(warning)}
        </p>
      ))}
      {hasChoices && showsDemands && (
        <p className={styles.demands}>
          {t.mustAchieve}
          {row.demands.map(({ id, text }) => (
            <button key={id} type="button" aria-pressed={chosen.includes(id)} onClick={() => toggleDemand(id)}>
              {translate(text)}
            </button>
          ))}
        </p>
      )}
      {showsDemands && row.about && <p className={styles.remark}>{translate(row.about)}</p>}
    </li>
  );
}
