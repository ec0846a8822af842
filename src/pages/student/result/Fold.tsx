import type { ReactNode } from 'react';

interface Props {
  readonly title: string;
  readonly onOpen?: () => void;
  readonly children: ReactNode;
}

/** A part of a result that is read on request. */
export function Fold({ title, onOpen, children }: Props) {
  return (
    <details className="result-fold" onToggle={onOpen}>
      <summary>{title}</summary>
      {children}
    </details>
  );
}
