import { useEffect, useMemo, useRef, useState } from 'react';
import type { PublicView } from '../../../engine/views/view';
import { useMessages } from '../../messages';
import { DiskRail } from '../disks/DiskRail';
import { textWidth } from '../picture/chips';
import { drawPicture } from '../picture/draw';
import type { PictureActions } from '../picture/drawing';
import { sceneOf } from '../picture/scene';
import '../../shared/styles/resources.css';

export const stillMotion = matchMedia('(prefers-reduced-motion: reduce)');

/** Too low for the networks' rails, which leaves the room to the machines. */
const HEIGHT = 296;

const nothing = () => {};
const actions: PictureActions = {
  select: nothing,
  selectResource: nothing,
  showAll: nothing,
  explainQuorum: nothing,
  openTerminal: nothing,
  powerMenu: nothing,
  toggleLink: nothing,
  toggleCable: nothing,
};

/** The picture of a world that is only watched. The player's list tells the same in words. */
export function Screen({ view }: { view: PublicView }) {
  const words = useMessages();
  const svg = useRef<SVGSVGElement>(null);
  const [width, setWidth] = useState(320);
  const scene = useMemo(
    () => sceneOf(view, width, HEIGHT, { trayLabel: textWidth(words.resource.tray, 11) + 10 }),
    [view, width, words],
  );
  useEffect(() => {
    // Behind another tab it has no width.
    const observer = new ResizeObserver(([box]) => setWidth((before) => box?.contentRect.width || before));
    if (svg.current) observer.observe(svg.current);
    return () => observer.disconnect();
  }, []);
  useEffect(() => {
    const options = { words, actions, selected: null, selectedResource: null, still: stillMotion.matches };
    if (svg.current) drawPicture(svg.current, scene, options);
  }, [scene, words]);
  return (
    <div className="course-screen" inert>
      <svg ref={svg} width="100%" height={HEIGHT} viewBox={`0 0 ${width} ${scene.height}`} aria-hidden="true">
        <DiskRail scene={scene} showList={nothing} />
      </svg>
    </div>
  );
}
