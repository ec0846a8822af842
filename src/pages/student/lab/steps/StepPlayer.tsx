import type { ReactNode } from 'react';
import { Prose } from '../../../shared/markdown/Prose';
import { LabScroll } from '../LabScroll';
import { NextButton } from './NextButton';
import { OVERVIEW } from './navigation';
import { StepPage } from './StepPage';
import { StepProgress } from './StepProgress';

interface Page {
  readonly title: string;
  readonly content: ReactNode;
}

interface Props {
  readonly overview?: Page;
  readonly steps: readonly Page[];
  readonly open: number;
  readonly onOpen: (step: number) => void;
  /** Follows every page. */
  readonly children?: ReactNode;
}

/** Fills the column with steps that aren't graded. */
export function StepPlayer({ overview, steps, open: wanted, onOpen, children }: Props) {
  const open = Math.max(overview ? OVERVIEW : 0, Math.min(wanted, steps.length - 1));
  const page = steps[open] ?? overview;

  return (
    <>
      <StepProgress steps={steps} hasOverview={overview !== undefined} open={open} furthest={open} onOpen={onOpen} />
      <LabScroll>
        <Prose>
          {page && (
            <StepPage key={open} title={page.title} at={open} isOpen>
              {page.content}
            </StepPage>
          )}
          {children}
        </Prose>
      </LabScroll>
      <footer className="lab-footer">
        <NextButton steps={steps} open={open} isDue onOpen={onOpen} />
      </footer>
    </>
  );
}
