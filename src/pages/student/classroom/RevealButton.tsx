import { useMessages } from '../../messages';
import { revealMessages } from './presenter-messages';

/** It gives way to the explanation, so the keyboard goes to the section around it, which needs `tabIndex={-1}`. */
export function RevealButton({ onReveal }: { onReveal: () => void }) {
  const { reveal } = useMessages(revealMessages);

  return (
    <button
      type="button"
      className="button"
      onClick={({ currentTarget }) => {
        currentTarget.closest('section')?.focus();
        onReveal();
      }}
    >
      {reveal}
    </button>
  );
}
