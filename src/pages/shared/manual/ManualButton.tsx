import { lazy, Suspense, useState } from 'react';
import { useMessages } from '../../messages';
import { manualMessages } from './messages';

export const loadManual = () => import('./Manual');

const Manual = lazy(loadManual);

export function ManualButton({ className }: { className: string }) {
  const t = useMessages(manualMessages);
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className={className} aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {t.open}
      </button>
      <Suspense>{isOpen && <Manual close={() => setOpen(false)} />}</Suspense>
    </>
  );
}
