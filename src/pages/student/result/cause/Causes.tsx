import { type ReactNode, useCallback, useEffect, useRef, useState } from 'react';
import type { LabView } from '../../../../engine/view';
import { HINT_STEPS } from '../../../../lab/grading/hint';
import { useMessages, useTranslate } from '../../../messages';
import { act, showError } from '../../../shared/state/actions';
import { useIsChallenge } from '../../lab/Mode';
import { reveal } from '../../lab/scrolling';
import type { HintPart } from './CardHint';
import { GoBackWhileSearching } from './GoBack';
import { causeMessages } from './messages';
import { SearchProgress } from './SearchProgress';
import { StudentCard } from './StudentCard';

const CAUSE_STEP = 1;
const REPAIR_STEP = 2;

interface Props {
  readonly lab: LabView;
  /** The `goal` of the hints. */
  readonly subject: string;
  /** Otherwise the search waits for a button. */
  readonly startsAtOnce?: boolean;
  readonly countsAsHint?: boolean;
  /** The failed trial that the card is about, if it can be watched. */
  readonly trial?: string;
  /** Shown while there is no card. */
  readonly children?: ReactNode;
}

/** The card of one failure, and the wait for it. */
export default function Causes({ lab, subject, startsAtOnce, countsAsHint, trial, children }: Props) {
  const t = useMessages(causeMessages);
  const translate = useTranslate();
  const isChallenge = useIsChallenge(lab);
  const [isUnavailable, setUnavailable] = useState(false);
  const [wanted, setWanted] = useState<HintPart>();
  const box = useRef<HTMLDivElement>(null);

  const ask = useCallback(
    (step: number) => void act.hint(subject, step).then((hint) => setUnavailable(hint === null), showError),
    [subject],
  );
  useEffect(() => {
    if (startsAtOnce) ask(CAUSE_STEP);
  }, [startsAtOnce, ask]);

  const [, cause, repair] = lab.hints.filter(({ goal }) => goal === subject);
  const [card] = repair?.cards ?? cause?.cards ?? [];
  const pending = [cause, repair].find((hint) => hint?.progress);
  const hasRepair = cause?.steps === HINT_STEPS;
  const state = card ? 'found' : cause && (pending ? 'searching' : 'none');

  const shown = repair?.cards ? wanted : undefined;
  const hasMore = shown ? shown === 'idea' && Boolean(card?.repair?.commands.length) : hasRepair && !pending;
  const showMore = () => {
    // The button may go, and the keyboard would lose its place.
    box.current?.focus({ preventScroll: true });
    setWanted(shown ? 'command' : 'idea');
    if (!repair) ask(REPAIR_STEP);
  };
  useEffect(() => {
    if (shown) reveal(box.current?.querySelector('[data-repair] + *') ?? null);
  }, [shown]);

  const search = () => {
    // The button is about to go, and the keyboard would lose its place.
    box.current?.focus({ preventScroll: true });
    ask(CAUSE_STEP);
  };

  return (
    <div ref={box} className="causes" tabIndex={-1} aria-live="polite" data-test-cause={state}>
      {!card && children}
      {!card && pending && <GoBackWhileSearching />}
      {card && (
        <div ref={reveal}>
          <StudentCard card={card} trial={trial} shown={shown} showMore={hasMore ? showMore : undefined} />
          {isChallenge && hasRepair && !repair && <p className="goal-reason">{t.endsChallenge}</p>}
          {lab.isOver && shown && <p className="goal-reason">{t.afterGrading}</p>}
          {!cause?.isStale && <MachineMarks machines={cause?.machines ?? []} />}
        </div>
      )}
      {pending && <SearchProgress hint={pending} />}
      {cause && state === 'none' && <p className="goal-reason">{translate(cause.text)}</p>}
      {isUnavailable && <p className="goal-reason">{t.unavailable}</p>}
      {!cause && !isUnavailable && (
        <div className="result-links">
          <button type="button" className="quiet-button" onClick={search}>
            {countsAsHint ? t.findAsHint : t.find}
          </button>
        </div>
      )}
      {!pending && (cause?.isStale || cause?.hasFailed) && (
        <p className="goal-reason">
          {cause.isStale && t.stale}
          <button type="button" className="quiet-button" onClick={search}>
            {t.again}
          </button>
        </p>
      )}
    </div>
  );
}

/** Marks machines in the pictures, which name them in `data-machine`: their cards, and their columns in a diagram. */
function MachineMarks({ machines }: { machines: readonly string[] }) {
  const named = machines.map((name) => `[data-machine="${CSS.escape(name)}"]`).join();
  const rules = [
    `.card:is(${named}) { outline: 2px dashed var(--warn); outline-offset: 2px; }`,
    `td:is(${named}) { background-color: var(--warn-soft); }`,
  ];
  return <style>{rules.join('\n')}</style>;
}
