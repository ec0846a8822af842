import { useMessages } from '../../../messages';
import { BUTTONS } from '../buttons';
import { stepMessages } from './messages';
import { turnTo, withoutNumber } from './navigation';

interface Props {
  readonly steps: readonly { readonly title: string }[];
  readonly open: number;
  /** An unfinished step can be left too, but the button doesn't invite that. */
  readonly isDue: boolean;
  readonly onOpen: (step: number) => void;
}

export function NextButton({ steps, open, isDue, onOpen }: Props) {
  const t = useMessages(stepMessages);
  const at = open + 1;
  const next = steps[at];
  if (!next) return null;

  return (
    <button type="button" className={BUTTONS[isDue ? 'main' : 'plain']} onClick={() => turnTo(at, onOpen)}>
      {t.next(withoutNumber(next.title, at))}
    </button>
  );
}
