import type { Catalog } from '../../../text/translated';
import { useMessages } from '../../messages';

const revealMessages: Catalog<{ reveal: string }> = { en: { reveal: 'Reveal' }, ko: { reveal: '설명 공개' } };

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
