import type { ComponentProps } from 'react';
import { classes, useDrawing } from '../drawing';
import { Glyph, type GlyphName } from '../Glyph';
import { DETAIL } from './detail';

export interface TagProps extends ComponentProps<'p'> {
  /** `belief`: what other nodes take to be true. `planned`: what the lab has yet to build. */
  readonly tone: 'plain' | 'good' | 'warn' | 'bad' | 'danger' | 'storage' | 'service' | 'belief' | 'planned';
  readonly detail: keyof typeof DETAIL;
  readonly glyph?: GlyphName;
  /** The overview has it too, because nothing there draws it. */
  readonly isEssential?: boolean;
}

/** A short label on a piece of equipment. */
export function Tag({ tone, detail, glyph, isEssential, className, children, ...props }: TagProps) {
  const { view, scene } = useDrawing();
  // Alone in an overview, a label would point at the fault that a student is to find.
  const isInOverview = isEssential && (view.policy.showsFaults || tone === 'danger' || tone === 'service');
  if (!scene.isDetailed && !isInOverview) return null;

  return (
    <p className={classes('card-tag', `tone-${tone}`, className)} data-detail={DETAIL[detail]} {...props}>
      {glyph && <Glyph name={glyph} />}
      {children}
    </p>
  );
}
