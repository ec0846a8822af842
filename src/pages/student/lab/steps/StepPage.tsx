import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { OVERVIEW, withoutNumber } from './navigation';
import styles from './steps.module.css';

interface Props {
  readonly title: string;
  readonly at: number;
  readonly isOpen: boolean;
  readonly isDone?: boolean;
  readonly children: ReactNode;
}

/** One step, or the overview, under its heading. It is read from its top. */
export function StepPage({ title, at, isOpen, isDone, children }: Props) {
  const page = useRef<HTMLDivElement>(null);

  useLayoutEffect(() => {
    if (isOpen) page.current?.closest('.lab-scroll')?.scrollTo(0, 0);
  }, [isOpen]);

  return (
    <div
      ref={page}
      className={`${at === OVERVIEW ? 'overview' : 'step'} ${styles.page}`}
      hidden={!isOpen}
      aria-current={isOpen ? 'step' : undefined}
      data-done={isDone}
    >
      <h2 tabIndex={-1}>{withoutNumber(title, at)}</h2>
      {children}
    </div>
  );
}
