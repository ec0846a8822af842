import { useEffect, useState } from 'react';
import type { CommandView } from '../../../../views/command-view';
import { useMessages } from '../../../messages';
import { showError } from '../../../shared/state/actions';
import { engine } from '../../../shared/state/engine';
import { Dialog } from '../../../shared/ui/Dialog';
import styles from './effects.module.css';
import { effectMessages } from './messages';
import { EffectSentence, WrongMachine } from './Sentences';

/** Every command with all of its notes, the newest first. */
export default function CommandHistory({ latest, close }: { latest: CommandView; close: () => void }) {
  const t = useMessages(effectMessages);
  const [commands, setCommands] = useState<readonly CommandView[]>([]);
  useEffect(() => {
    engine()
      .ask('commands', null)
      .then((all) => setCommands(all.filter(({ id }) => id < latest.id)), showError);
  }, [latest.id]);

  return (
    <Dialog title={t.title} close={close} className={styles.history}>
      <ol>
        {[latest, ...commands.toReversed()].map((command) => (
          <li key={command.id}>
            <code>{`${command.machine}# ${command.line}`}</code>
            <WrongMachine command={command} />
            {command.effects.map((effect) => (
              <EffectSentence key={effect.place.en + effect.text.en} effect={effect} />
            ))}
            {command.omitted > 0 && <span>{t.more(command.omitted)}</span>}
            {command.effects.length === 0 && !command.hasChanged && <span className={styles.quiet}>{t.nothing}</span>}
          </li>
        ))}
      </ol>
    </Dialog>
  );
}
