import { withCheck } from '../../../authoring/scenario/edit';
import type { OwnCheck } from '../../../authoring/scenario/model';
import { useMessages } from '../../messages';
import { scenarioMessages } from './messages';
import styles from './ScenarioView.module.css';
import { Screen } from './Screen';
import { changeScenario } from './step-actions';

/** Adds a command that must succeed, for what no fault and no setting shows. */
export function AddCheck({ machines, close }: { machines: readonly string[]; close: () => void }) {
  const { check: t, backToTests } = useMessages(scenarioMessages);
  const places: OwnCheck['on'][] = ['service', 'nodes', ...machines.map((machine) => ({ machine }))];

  const add = (form: FormData) => {
    const field = (name: string) => String(form.get(name)).trim();
    const on = places[Number(field('on'))] as OwnCheck['on'];

    changeScenario((scenario) => withCheck(scenario, { text: field('text'), command: field('command'), on }));
    close();
  };

  const back = (
    <button type="button" className="button" onClick={close}>
      {backToTests}
    </button>
  );

  return (
    <Screen title={t.title} tools={back}>
      <form className={styles.check} action={add}>
        <label htmlFor="check-text">{t.text}</label>
        <input id="check-text" name="text" required pattern=".*\S.*" autoComplete="off" placeholder={t.textExample} />
        <label htmlFor="check-command">{t.command}</label>
        <input id="check-command" name="command" required pattern=".*\S.*" spellCheck={false} />
        <label htmlFor="check-machine">{t.on}</label>
        <select id="check-machine" name="on">
          {places.map((place, at) => (
            <option key={JSON.stringify(place)} value={at}>
              {typeof place === 'string' ? t[place] : place.machine}
            </option>
          ))}
        </select>
        <button type="submit" className="button primary large">
          {t.add}
        </button>
      </form>
    </Screen>
  );
}
