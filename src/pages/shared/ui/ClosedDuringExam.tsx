import type { ReactNode } from 'react';
import type { Catalog } from '../../../text/translated';
import { useMessages } from '../../messages';
import { useRunningExam } from '../state/running-exam';

const CLOSED: Catalog<string> = {
  ko: '시험이 끝날 때까지 연습, 과정, 풀이는 열 수 없습니다.',
  en: 'Practice, the course and solutions are closed until your exam ends.',
};

/** Shows a note in place of its children while this browser's student is sitting an exam. */
export function ClosedDuringExam({ isExempt, children }: { isExempt?: boolean; children?: ReactNode }) {
  const text = useMessages(CLOSED);
  const isClosed = useRunningExam() !== null && !isExempt;

  return isClosed ? <p className="empty">{text}</p> : children;
}
