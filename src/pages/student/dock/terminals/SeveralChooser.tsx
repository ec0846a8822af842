import { useEffect, useRef, useState } from 'react';
import { useMessages } from '../../../messages';
import { useSession } from '../../../shared/state/session';
import { goToTerminal } from './actions';
import { terminalsMessages } from './messages';
import { candidates, startSeveral, suggestedMachines, useSeveral } from './several';
import { toggleSeveral } from './toggle-several';

function start(machines: readonly string[]): void {
  startSeveral(machines);
  const { terminals } = useSeveral.getState();
  const focused = terminals.find(({ machine }) => machine === useSession.getState().activeMachine) ?? terminals[0];
  if (focused) goToTerminal(focused);
}

/** Asks which machines get the keys. Enter accepts the suggestion. */
export function SeveralChooser() {
  const t = useMessages(terminalsMessages);
  const { cancel } = useMessages().app;
  const [checked, setChecked] = useState(suggestedMachines);
  const machines = candidates();
  const chosen = machines.filter((machine) => checked.includes(machine));
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => form.current?.querySelector<HTMLElement>('.primary:enabled, [type=button]')?.focus(), []);

  return (
    <form
      ref={form}
      className="several-chooser"
      aria-label={t.several}
      onKeyDown={({ key }) => key === 'Escape' && toggleSeveral()}
      onSubmit={(event) => {
        event.preventDefault();
        start(chosen);
      }}
    >
      <b>{t.choose}</b>
      {machines.map((machine) => (
        <label key={machine}>
          <input
            type="checkbox"
            checked={chosen.includes(machine)}
            onChange={({ target }) =>
              setChecked(target.checked ? [...chosen, machine] : chosen.filter((other) => other !== machine))
            }
          />
          {machine}
        </label>
      ))}
      <span className="several-chooser-buttons">
        <button type="submit" className="button primary" disabled={chosen.length < 2}>
          {t.start}
        </button>
        <button type="button" className="button" onClick={toggleSeveral}>
          {cancel}
        </button>
      </span>
    </form>
  );
}
