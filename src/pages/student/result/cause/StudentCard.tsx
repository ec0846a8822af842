import type { Card } from '../../../../explain/card/card';
import { useMessages } from '../../../messages';
import { CauseCard } from '../../../shared/cause/CauseCard';
import { act } from '../../../shared/state/actions';
import { CardActions } from './CardActions';
import { GoBack } from './GoBack';
import { isSameCommand, useLosingLine } from './losing-line';
import { causeMessages } from './messages';

interface Props {
  readonly card: Card;
  readonly isFirst: boolean;
  /** A failed trial that shows this cause. */
  readonly trial?: string;
  /** Absent where repairs are withheld. */
  readonly toggleRepair?: () => void;
  readonly showsRepair: boolean;
}

/** A checker's own words name the mistake, which a note about its file can't. */
const CHECKER_OUTPUT = /The test's command on \S+ printed “/;

/** A card with what its student can do about it. What was seen is folded away if the card can say why it happened. */
export function StudentCard({ card, isFirst, trial, ...repair }: Props) {
  const t = useMessages(causeMessages);
  const isExplained = card.kind !== 'unknown' && (card.rule || card.note);
  const folded = isExplained && !CHECKER_OUTPUT.test(card.seen?.en ?? '') ? card.seen : undefined;
  const blamed = card.lines[0]?.entered;

  // Only the first card offers a line that it doesn't quote.
  const [losing, forget] = useLosingLine(blamed);
  const canGoBack = losing !== null && (isFirst || isSameCommand(losing, blamed));

  return (
    <CauseCard card={folded ? { ...card, seen: undefined } : card}>
      {canGoBack && <GoBack line={losing} blamed={blamed} onDone={forget} />}
      {trial && (
        <button type="button" className="button" onClick={() => act.watchTrial(trial)}>
          {t.watch}
        </button>
      )}
      <CardActions card={card} seen={folded} canGoBack={canGoBack} {...repair} />
    </CauseCard>
  );
}
