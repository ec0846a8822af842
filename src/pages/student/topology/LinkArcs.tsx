import { useMessages } from '../../messages';
import type { Row, Span } from './arrange';
import { Control } from './Control';
import { classes, useDrawing } from './drawing';
import { Glyph, type GlyphName } from './Glyph';
import { ARC, depthOf, type Link, linksHeight } from './links';
import { Token } from './mechanism/Token';
import { topologyMessages } from './messages';

export const LINK_GLYPHS: Record<Link['state'], GlyphName> = { up: 'link', idle: 'dash', poor: 'wave', cut: 'cross' };

/** The links between the nodes of a row, each with a handle that cuts or restores it, and the tokens on them. */
export function LinkArcs({ row, links }: { row: Row; links: readonly (Link & { readonly span: Span })[] }) {
  const t = useMessages(topologyMessages).topology;
  const { view, column, actions } = useDrawing();
  if (links.length === 0) return null;
  const hasArc = (a: number, b: number) =>
    links.some(({ span }) => span.from === Math.min(a, b) && span.to === Math.max(a, b));
  const carriesToken = ({ from, to }: Link) =>
    view.mechanism.rings.some(({ members, lostAt }) => !lostAt && members.includes(from) && members.includes(to));
  return (
    <div className="links" style={{ height: linksHeight(view, row) }}>
      {links.map((link) => {
        const { from, to, state, span, repairs } = link;
        const toggle = actions.toggleLink;
        const action = (repairs.length > 0 ? t.healLink : t.cutLink)(from, to);
        const status = t.linkState(from, to, t.link[state]);
        const size = { left: (span.from + 0.5) * column, width: (span.to - span.from) * column, height: depthOf(span) };
        return (
          <Control
            key={`${from} ${to}`}
            className={classes(`link link-${state}`, state === 'up' && carriesToken(link) && 'is-ring')}
            style={size}
            aria-label={toggle ? action : status}
            title={[status, toggle && action, toggle && repairs.length === 0 && t.oneWay].filter(Boolean).join('\n')}
            onClick={toggle && ((event) => toggle(link, event.shiftKey))}
          >
            <svg viewBox="0 0 100 3" preserveAspectRatio="none" aria-hidden="true" className="link-arc">
              <path className="link-line" d={ARC} />
              <path className="link-target" d={ARC} />
            </svg>
            <span className="link-handle">
              <Glyph name={LINK_GLYPHS[state]} />
            </span>
          </Control>
        );
      })}
      {view.mechanism.rings.map((ring) => (
        <Token key={ring.members.join()} ring={ring} row={row} hasArc={hasArc} />
      ))}
    </div>
  );
}
