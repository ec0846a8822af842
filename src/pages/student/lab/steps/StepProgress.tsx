import { useMessages } from '../../../messages';
import { MenuButton } from '../../../shared/ui/MenuButton';
import type { MenuItem } from '../../../shared/ui/PopupMenu';
import { usePart } from '../../stepped/use-part';
import { stepMessages } from './messages';
import { OVERVIEW, turnTo, withoutNumber } from './navigation';
import type { StepState } from './plan';
import styles from './steps.module.css';

interface Props {
  readonly steps: readonly { readonly title: string; readonly state?: StepState }[];
  readonly hasOverview: boolean;
  readonly open: number;
  /** A step without goals counts as read once the reader is past it. */
  readonly furthest: number;
  readonly onOpen: (step: number) => void;
  /** The last item of the menu. */
  readonly extra?: MenuItem;
}

/** A segment for each step. It opens the list of steps. */
export function StepProgress({ steps, hasOverview, open, furthest, onOpen, extra }: Props) {
  const t = useMessages(stepMessages);
  // A part shows no segments, and a bare figure would pass for its goals.
  const isInPart = usePart() !== undefined;

  const itemOf = (label: string, at: number, state: StepState = 'reading'): MenuItem => ({
    label,
    icon: at === open && '▸',
    note: state === 'done' || state === 'held' ? t.states[state] : undefined,
    run: () => turnTo(at, onOpen),
  });
  const items = () => [
    ...(hasOverview ? [itemOf(t.overview, OVERVIEW)] : []),
    ...steps.map(({ title, state }, at) => itemOf(`${at + 1}. ${withoutNumber(title, at)}`, at, state)),
    ...(extra ? [{ ...extra, heading: t.view }] : []),
  ];

  return (
    <MenuButton
      label={(isInPart ? t.sectionsAt : t.stepsAt)(open + 1, steps.length)}
      title={t.steps}
      className={`step-progress ${styles.progress}`}
      items={items}
    >
      <span className={styles.segments}>
        {[...steps.entries()].map(([at, { state = 'reading' }]) => (
          <span key={at} data-state={state === 'reading' && at < furthest ? 'read' : state} data-open={at === open} />
        ))}
      </span>
      {isInPart && `${t.section} `}
      {open + 1}/{steps.length} ▾
    </MenuButton>
  );
}
