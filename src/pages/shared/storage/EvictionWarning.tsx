import type { ReactNode } from 'react';
import { create } from 'zustand';
import { useMessages } from '../../messages';
import { Banner } from '../ui/Banner';
import { useEviction } from './eviction';
import { storageMessages } from './messages';

/** Not stored, because the work of every visit needs its own backup. */
const useDismissed = create<boolean>()(() => false);

/** Warns that the browser's storage may not last until next week's class. */
export function EvictionWarning({ page, action }: { page: 'student' | 'studio' | 'class'; action?: ReactNode }) {
  const t = useMessages(storageMessages);
  const eviction = useEviction();
  if (useDismissed() || eviction !== 'after-a-week') return null;
  return (
    <Banner isWarning action={action} close={() => useDismissed.setState(true)}>
      {t.afterAWeek} {t.advice[page]}
    </Banner>
  );
}
