import type { Card } from '../../../../explain/card';
import { useMessages } from '../../../messages';
import { CauseCard } from '../../../shared/cause/CauseCard';
import { CommandLine } from '../../../shared/markdown/CommandLine';
import { act } from '../../../shared/state/actions';
import { CardActions } from './CardActions';
import { CardHint, type HintPart } from './CardHint';
import { GoBack } from './GoBack';
import { causeMessages } from './messages';
import { useWayBack } from './way-back';

interface Props {
  readonly card: Card;
  /** A failed trial that shows this cause. */
  readonly trial?: string;
  /** How much of the card's hint is shown. */
  readonly shown?: HintPart;
  /** Absent if there is no more of it, or it is withheld. */
  readonly showMore?: () => void;
}

/** A card with what its student can do about it. */
export function StudentCard({ card, trial, shown, showMore }: Props) {
  const t = useMessages(causeMessages);
  const [line] = card.lines;
  const blamed = line?.entered;
  const advised = (shown && card.repair?.undoBefore) ?? (line?.losesData && blamed);

  const [way, forget] = useWayBack(blamed, advised);

  return (
    <CauseCard card={card} look={card.look && <CommandLine {...card.look} />}>
      {way && <GoBack way={way} blamed={blamed} onDone={forget} />}
      {trial && (
        <button type="button" className="button" onClick={() => act.watchTrial(trial)}>
          {t.watch}
        </button>
      )}
      {shown && card.repair && <CardHint hint={card.repair} shown={shown} canGoBack={way !== null} />}
      <CardActions card={card} showMore={showMore} />
    </CauseCard>
  );
}
