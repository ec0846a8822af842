import { useMessages } from '../../messages';
import type { Span } from './arrange';
import { Control } from './Control';
import { useDrawing } from './drawing';
import { Glyph, type GlyphName } from './Glyph';
import type { Link } from './links';
import { topologyMessages } from './messages';

export const LINK_GLYPHS: Record<Link['state'], GlyphName> = { up: 'link', idle: 'dash', poor: 'wave', cut: 'cross' };

/** Longer links hang lower, so that no two handles meet. */
const depthOf = ({ from, to }: Span): number => 12 * (to - from);
const HANDLE_RADIUS = 11;

/** The links between the nodes of a row, each with a handle that cuts or restores it. */
export function LinkArcs({ links }: { links: readonly (Link & { readonly span: Span })[] }) {
  const t = useMessages(topologyMessages).topology;
  const { column, actions } = useDrawing();
  if (links.length === 0) return null;
  return (
    <div className="links" style={{ height: Math.max(...links.map(({ span }) => depthOf(span))) + HANDLE_RADIUS }}>
      {links.map((link) => {
        const { from, to, state, span, repairs } = link;
        const toggle = actions.toggleLink;
        const action = (repairs.length > 0 ? t.healLink : t.cutLink)(from, to);
        const status = t.linkState(from, to, t.link[state]);
        const size = { left: (span.from + 0.5) * column, width: (span.to - span.from) * column, height: depthOf(span) };
        return (
          <Control
            key={`${from} ${to}`}
            className={`link link-${state}`}
            style={size}
            aria-label={toggle ? action : status}
            title={[status, toggle && action, toggle && repairs.length === 0 && t.oneWay].filter(Boolean).join('\n')}
            onClick={toggle && ((event) => toggle(link, event.shiftKey))}
          >
            <svg viewBox="0 0 100 3" preserveAspectRatio="none" aria-hidden="true" className="link-arc">
              <path className="link-line" d="M0 0C8 4 92 4 100 0" />
              <path className="link-target" d="M0 0C8 4 92 4 100 0" />
            </svg>
            <span className="link-handle">
              <Glyph name={LINK_GLYPHS[state]} />
            </span>
          </Control>
        );
      })}
    </div>
  );
}
