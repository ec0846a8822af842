import { lazy, Suspense, useState } from 'react';
import { useMessages } from '../../messages';
import { manualMessages } from './messages';
import type { Reader } from './pages';

export const loadManual = () => import('./Manual');

const Manual = lazy(loadManual);

/** Opens the manual where it was left, or at a reader's tutorial. */
export function ManualButton({ className, tutorial }: { className: string; tutorial?: Reader }) {
  const t = useMessages(manualMessages);
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className={className} aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {t.title}
      </button>
      <Suspense>{isOpen && <Manual tutorial={tutorial} close={() => setOpen(false)} />}</Suspense>
    </>
  );
}
