import type { ReactNode } from 'react';
import { useMessages } from '../../messages';
import { useRunningExam } from '../state/running-exam';
import { closedMessages } from './closed-messages';

/** Shows a note in place of its children while this browser's student is sitting an exam. */
export function ClosedDuringExam({ isExempt, children }: { isExempt?: boolean; children?: ReactNode }) {
  const { closed } = useMessages(closedMessages);
  const isClosed = useRunningExam() !== null && !isExempt;

  return isClosed ? <p className="empty">{closed}</p> : children;
}
