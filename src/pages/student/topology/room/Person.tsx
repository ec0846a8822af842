import type { CSSProperties } from 'react';
import { classes } from '../drawing';

/** The figure of a client. */
export function Person({ className, style }: { className?: string; style?: CSSProperties }) {
  return (
    <svg className={classes('person', className)} style={style} viewBox="0 0 34 34" aria-hidden="true">
      <circle cx={17} cy={9} r={7.5} />
      <path d="M4 33a13 13.5 0 0 1 26 0z" />
    </svg>
  );
}
