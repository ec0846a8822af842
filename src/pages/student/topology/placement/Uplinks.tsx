import type { NodeView } from '../../../../views/placement/placement-view';
import { useMessages } from '../../../messages';
import { useDrawing } from '../drawing';
import { bottomOf, centreOf, middleOf, type Point, rightOf, roundedPath, severedPath } from '../layout/geometry';
import { unitOf } from '../layout/layout';
import { Wires } from '../mechanism/Wire';
import { placementMessages } from './messages';

const GATEWAY = { top: 4, width: 92, height: 30 } as const;

/** The host that the ping resource checks, with a cable to each node. */
export function Uplinks({ nodes }: { nodes: readonly NodeView[] }) {
  const t = useMessages(placementMessages);
  const { layout } = useDrawing();
  const gateway = { ...GATEWAY, left: (layout.width - GATEWAY.width) / 2 };

  const cables = nodes.flatMap(({ machine, hasUplink }) => {
    const node = unitOf(layout, machine)?.box;
    if (!node || hasUplink === undefined) return [];

    const x = centreOf(node);
    const port: Point = [x, node.top];
    const isBelow = x > gateway.left && x < rightOf(gateway);
    const side: Point = [x < gateway.left ? gateway.left : rightOf(gateway), middleOf(gateway)];
    const points: Point[] = isBelow ? [port, [x, bottomOf(gateway)]] : [port, [x, side[1]], side];
    return { machine, hasUplink, path: hasUplink ? roundedPath(points) : severedPath(points) };
  });

  return (
    <>
      <Wires>
        {cables.map(({ machine, hasUplink, path }) => (
          <path key={machine} className="uplink" data-cut={!hasUplink} d={path} />
        ))}
      </Wires>
      <p className="gateway" style={gateway}>
        {t.gateway}
      </p>
      <p className="spoken">
        {cables.map(({ machine, hasUplink }) => t.uplink[hasUplink ? 'up' : 'down'](machine)).join(' ')}
      </p>
    </>
  );
}
