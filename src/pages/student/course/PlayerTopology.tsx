import { useEffect, useMemo, useRef, useState } from 'react';
import type { PublicView } from '../../../engine/views/view';
import { useMessages } from '../../messages';
import { DiskRail } from '../disks/DiskRail';
import { textWidth } from '../topology/chips';
import { drawTopology } from '../topology/draw';
import type { TopologyActions } from '../topology/drawing';
import { topologyMessages } from '../topology/messages';
import { layoutScene } from '../topology/scene';
import '../../shared/styles/resources.css';

export const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');

/** At this height the topology omits the network rails, which leaves more space for the machines. */
const HEIGHT = 296;

const noop = () => {};
const actions: TopologyActions = {
  select: noop,
  selectResource: noop,
  showAll: noop,
  explainQuorum: noop,
  openTerminal: noop,
  powerMenu: noop,
  toggleLink: noop,
  toggleCable: noop,
};

/** A read-only topology. It is hidden from screen readers because the player's log has the same information. */
export function PlayerTopology({ view }: { view: PublicView }) {
  const [core, own] = [useMessages(), useMessages(topologyMessages)];
  const t = useMemo(() => ({ ...core, ...own }), [core, own]);
  const svg = useRef<SVGSVGElement>(null);
  const [width, setWidth] = useState(320);
  const scene = useMemo(
    () => layoutScene(view, width, HEIGHT, { trayLabel: textWidth(t.resource.tray, 11) + 10 }),
    [view, width, t],
  );
  useEffect(() => {
    // The width is 0 while the panel is behind another tab.
    const observer = new ResizeObserver(([box]) => setWidth((before) => box?.contentRect.width || before));
    if (svg.current) observer.observe(svg.current);
    return () => observer.disconnect();
  }, []);
  useEffect(() => {
    const options = { t, actions, selected: null, selectedResource: null, reducedMotion: reducedMotion.matches };
    if (svg.current) drawTopology(svg.current, scene, options);
  }, [scene, t]);
  return (
    <div className="course-screen" inert>
      <svg ref={svg} width="100%" height={HEIGHT} viewBox={`0 0 ${width} ${scene.height}`} aria-hidden="true">
        <DiskRail scene={scene} showList={noop} />
      </svg>
    </div>
  );
}
