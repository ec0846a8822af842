import { lazy, Suspense, useState } from 'react';
import { useMessages } from '../../../messages';
import { useSession } from '../../../shared/state/session';
import { RevealButton } from '../../classroom/RevealButton';
import { useReveal } from '../../classroom/use-reveal';
import styles from './effects.module.css';
import { effectMessages } from './messages';
import { EffectSentence, WrongMachine } from './Sentences';
import { warnsOfCommand } from './warning';

const CommandHistory = lazy(() => import('./CommandHistory'));

/** The main note on the last command. If it has none, a refusal or the account of its fault takes its place. */
export default function LastCommand() {
  const t = useMessages(effectMessages);
  const command = useSession(({ view }) => view.lastCommand);
  const hasRefusals = useSession(({ view }) => view.refusals.length > 0);
  const faultLine = useSession(({ view }) => view.account?.fault?.facts.line);
  const isWarning = useSession(({ view }) => warnsOfCommand(view));
  const { isHeldBack, reveal } = useReveal(command?.id);
  const [isOpen, setOpen] = useState(false);
  if (!command) return null;

  const [first, ...rest] = command.effects;
  const isToldElsewhere = hasRefusals || command.line === faultLine;
  if (isToldElsewhere && !first && command.meantFor.length === 0) return null;

  if (isWarning && isHeldBack)
    return (
      <section className={styles.strip} tabIndex={-1} aria-label={t.title}>
        <code title={command.line}>{`${command.machine}# ${command.line}`}</code>
        <RevealButton onReveal={reveal} />
      </section>
    );

  return (
    <section className={styles.strip} tabIndex={-1} aria-label={t.title}>
      {(command.isEarlier || (!first && command.hasChanged)) && (
        <code title={command.line}>{`${command.machine}# ${command.line}`}</code>
      )}
      <p role="status">
        <WrongMachine command={command} />
        {first && <EffectSentence effect={first} />}
        {!first && !command.hasChanged && t.nothing}
      </p>
      <button type="button" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {rest.length > 0 ? t.more(rest.length + command.omitted) : t.history}
      </button>
      <Suspense>{isOpen && <CommandHistory latest={command} close={() => setOpen(false)} />}</Suspense>
    </section>
  );
}
