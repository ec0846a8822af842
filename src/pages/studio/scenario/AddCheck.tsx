import { useRef } from 'react';
import type { OwnCheck } from '../../../authoring/scenario/model';
import { useMessages } from '../../messages';
import { usePendingEdit } from '../../shared/notebook/pending-edits';
import { scenarioMessages } from './messages';
import styles from './ScenarioView.module.css';
import { Screen } from './Screen';

interface Props {
  /** The places that are offered besides single machines. */
  readonly groups: readonly OwnCheck['on'][];
  readonly machines: readonly string[];
  readonly add: (check: OwnCheck) => void;
  readonly close: () => void;
}

/** Adds a command that must succeed, for what no fault and no setting shows. */
export function AddCheck({ groups, machines, add, close }: Props) {
  const { check: t, backToTests } = useMessages(scenarioMessages);
  const places: OwnCheck['on'][] = [...groups, ...machines.map((machine) => ({ machine }))];
  const fields = useRef<HTMLFormElement>(null);
  usePendingEdit(true, () => !fields.current?.querySelector('input:valid'));

  const submit = (form: FormData) => {
    const field = (name: string) => String(form.get(name)).trim();
    const on = places[Number(field('on'))] as OwnCheck['on'];

    add({ text: field('text'), command: field('command'), on });
    close();
  };

  return (
    <Screen title={t.title} back={{ label: backToTests, close }}>
      <form ref={fields} className={styles.check} action={submit}>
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
