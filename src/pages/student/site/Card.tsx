import type { ReactNode } from 'react';

interface Props {
  readonly href: string;
  readonly title: string;
  readonly text: string;
  /** An icon or a small drawing. */
  readonly figure: ReactNode;
  readonly badge?: string;
  readonly className?: string;
}

/** A large link with a title and one or two sentences. */
export function Card({ href, title, text, figure, badge, className = '' }: Props) {
  return (
    <a className={`site-card ${className}`} href={href}>
      <span className="site-card-figure">{figure}</span>
      <span className="site-card-body">
        <strong>
          {title} {badge && <span className="site-badge is-accent">{badge}</span>}
        </strong>
        <span>{text}</span>
      </span>
    </a>
  );
}
