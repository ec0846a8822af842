import type { LossPolicy } from '../../../../views/focus-view';
import { classes } from '../drawing';
import { Glyph, type GlyphName } from '../Glyph';
import './vote-tally.css';

const GLYPHS: Record<LossPolicy, GlyphName> = {
  stop: 'power',
  demote: 'dash',
  freeze: 'frost',
  ignore: 'warning',
  fence: 'bolt',
  suicide: 'bolt',
};

/** A policy under the value that an administrator sets. It is hollow until the loss that it is for. */
export function PolicyTag({ policy, isActing }: { policy: LossPolicy; isActing: boolean }) {
  return (
    <span className={classes('policy-tag', isActing && 'is-acting')}>
      <Glyph name={GLYPHS[policy]} />
      {policy}
    </span>
  );
}
