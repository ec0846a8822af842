import { useMessages } from '../../../messages';
import { Control } from '../Control';
import { classes, useDrawing } from '../drawing';
import { Glyph, type GlyphName } from '../Glyph';
import { roundedPath, severedPath } from '../layout/geometry';
import { linkArcsOf } from '../layout/link-arcs';
import { HANDLE_RADIUS, handleOf, withRoomForHandle } from '../layout/link-handles';
import type { Link } from '../links';
import { Token } from '../mechanism/Token';
import { topologyMessages } from '../messages';
import { cableStyle } from './cable-look';

export const LINK_GLYPHS: Record<Link['state'], GlyphName> = { up: 'link', idle: 'dash', poor: 'wave', cut: 'cross' };

/** Corosync's links between the nodes, each with a handle that cuts or restores it, and the tokens on them. */
export function Links() {
  const t = useMessages(topologyMessages).topology;
  const drawing = useDrawing();
  const { view, scene, layout, actions } = drawing;
  const { rings } = view.mechanism;
  const arcs = linkArcsOf(view, scene, layout);
  const withHandle = withRoomForHandle(arcs);
  const toggle = actions.toggleLink;
  return (
    <>
      {arcs.map((arc) => {
        const { from, to, state, route, repairs, network, isNamed } = arc;
        const end = isNamed ? `${to} (${network})` : to;
        const action = (repairs.length > 0 ? t.healLink : t.cutLink)(from, end);
        const status = t.linkState(from, end, t.link[state]);
        const isRing = rings.some(({ members, lostAt }) => !lostAt && members.includes(from) && members.includes(to));
        const [x, y] = handleOf(arc);
        const corner = { left: x - HANDLE_RADIUS, top: y - HANDLE_RADIUS };
        return (
          <Control
            key={`${from} ${end}`}
            className={classes(
              `link link-${state}`,
              state === 'up' && isRing && 'is-ring',
              arc.parts && 'is-between-sites',
              !withHandle.includes(arc) && 'is-crowded',
            )}
            style={{ ...corner, ...(isNamed && cableStyle(drawing, network)) }}
            aria-label={toggle ? action : status}
            title={[status, toggle && action, toggle && repairs.length === 0 && t.oneWay].filter(Boolean).join('\n')}
            onClick={toggle && ((event) => toggle(arc, event.shiftKey))}
          >
            <svg className="wires" viewBox={`${corner.left} ${corner.top} 1 1`} aria-hidden="true">
              <path
                className="link-line"
                d={state === 'cut' && (arc.parts || !scene.isDetailed) ? severedPath(route) : roundedPath(route)}
              />
              <path className="link-target" d={roundedPath(route)} />
            </svg>
            <span className="link-handle">
              <Glyph name={LINK_GLYPHS[state]} />
            </span>
            {isNamed && <small className="link-name">{network}</small>}
          </Control>
        );
      })}
      {scene.isDetailed && rings.map((ring) => <Token key={ring.members.join()} ring={ring} arcs={arcs} />)}
    </>
  );
}
