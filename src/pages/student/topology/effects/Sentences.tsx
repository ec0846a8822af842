import type { Clause } from '../../../../lab/effects/wording/describe';
import type { CommandView } from '../../../../views/command-view';
import { useMessages, useTranslate } from '../../../messages';
import { InlineCode } from '../../../shared/ui/InlineCode';
import styles from './effects.module.css';
import { effectMessages } from './messages';

export function EffectSentence({ effect: { place, text, isWarning } }: { effect: Clause }) {
  const translate = useTranslate();
  return (
    <span className={isWarning ? styles.warning : undefined}>
      <b>{translate(place)}:</b> <InlineCode text={translate(text)} />.
    </span>
  );
}

/** Only a warning if the command changed something: looking at another machine does no harm. */
export function WrongMachine({ command: { machine, meantFor, hasChanged } }: { command: CommandView }) {
  const t = useMessages(effectMessages);
  if (meantFor.length === 0) return null;

  return <span className={hasChanged ? styles.warning : undefined}>{t.meantFor(meantFor.join(', '), machine)} </span>;
}
