import type { ReactNode } from 'react';

interface Props {
  /** A function makes it a button, for a place that has no address. */
  readonly href: string | (() => void);
  readonly title: string;
  readonly text: string;
  /** An icon or a small drawing. */
  readonly figure: ReactNode;
  readonly isCurrent?: boolean;
  readonly className?: string;
}

/** A large link with a title and one or two sentences. */
export function Card({ href, title, text, figure, isCurrent, className = '' }: Props) {
  const content = (
    <>
      <span className="site-card-figure">{figure}</span>
      <span className="site-card-body">
        <strong>{title}</strong>
        <span>{text}</span>
      </span>
    </>
  );
  return typeof href === 'string' ? (
    <a className={`site-card ${className}`} href={href} aria-current={isCurrent ? 'page' : undefined}>
      {content}
    </a>
  ) : (
    <button type="button" className={`site-card ${className}`} onClick={href}>
      {content}
    </button>
  );
}
