/** What a part adds to the footers of ordinary labs. Those don't load its code. */
import { lazy, Suspense } from 'react';
import { usePart } from './use-part';

const Links = lazy(() => import('./PartLinks'));
const Button = lazy(() => import('./GoOnButton'));

export function PartLinksSlot() {
  const part = usePart();
  return <Suspense>{part && <Links part={part} />}</Suspense>;
}

export function GoOnSlot() {
  const part = usePart();
  return <Suspense>{part && <Button part={part} />}</Suspense>;
}
