import type { Card } from '../../../../explain/card';
import { useMessages } from '../../../messages';
import { CauseCard } from '../../../shared/cause/CauseCard';
import { act } from '../../../shared/state/actions';
import { CardActions } from './CardActions';
import { GoBack } from './GoBack';
import { causeMessages } from './messages';
import { useWayBack } from './way-back';

interface Props {
  readonly card: Card;
  /** A failed trial that shows this cause. */
  readonly trial?: string;
  /** Absent if there is no hint, or it is withheld. */
  readonly toggleRepair?: () => void;
  readonly showsRepair: boolean;
}

/** A checker's own words name the mistake, which a note about its file can't. */
const CHECKER_OUTPUT = /The test's command on \S+ printed “/;

/** A card with what its student can do about it. What was seen is folded away if the card can say why it happened. */
export function StudentCard({ card, trial, ...repair }: Props) {
  const t = useMessages(causeMessages);
  const isExplained = card.kind !== 'unknown' && (card.rule || card.note);
  const folded = isExplained && !CHECKER_OUTPUT.test(card.seen?.en ?? '') ? card.seen : undefined;
  const [line] = card.lines;
  const blamed = line?.entered;
  const advised = (repair.showsRepair ? card.repair?.undoBefore : undefined) ?? (line?.losesData && blamed);

  const [way, forget] = useWayBack(blamed, advised);

  return (
    <CauseCard card={folded ? { ...card, seen: undefined } : card}>
      {way && <GoBack way={way} blamed={blamed} onDone={forget} />}
      {trial && (
        <button type="button" className="button" onClick={() => act.watchTrial(trial)}>
          {t.watch}
        </button>
      )}
      <CardActions card={card} seen={folded} canGoBack={way !== null} {...repair} />
    </CauseCard>
  );
}
