import type { CardRepair } from '../../../../explain/card';
import { useMessages } from '../../../messages';
import { Sentence } from '../../../shared/cause/CauseCard';
import styles from '../../../shared/cause/cause-card.module.css';
import { CommandLine } from '../../../shared/markdown/CommandLine';
import { causeMessages } from './messages';

/** The idea comes first, so that a student can try it before they see the command. */
export type HintPart = 'idea' | 'command';

interface Props {
  readonly hint: CardRepair;
  readonly shown: HintPart;
  /** The card has the button that goes back to before a line. */
  readonly canGoBack: boolean;
}

export function CardHint({ hint: { nudge, text, commands, undoBefore, isTold }, shown, canGoBack }: Props) {
  const t = useMessages(causeMessages);
  const isNudgeEnough = isTold && nudge !== undefined && nudge.en !== text.en;

  return (
    <div className={styles.hint} data-repair={shown}>
      {nudge?.en !== text.en && <Sentence text={nudge} />}
      {canGoBack && undoBefore ? <p>{t.onlyBack}</p> : !isNudgeEnough && <Sentence text={text} />}
      {shown === 'command' && [...commands.entries()].map(([at, command]) => <CommandLine key={at} {...command} />)}
    </div>
  );
}
