import { useDrawing } from '../drawing';
import { PILL_LINE } from '../layout/arrangement';
import { bottomOf } from '../layout/geometry';
import { Floor } from '../room/Floor';

/** What runs nowhere, at the foot of a figure whose mechanism can stop a service. */
export function StoppedServices() {
  const { scene, layout } = useDrawing();
  const box = { ...layout.floor, top: bottomOf(layout.floor) - PILL_LINE, height: PILL_LINE };

  return scene.hasServices && <Floor box={box} />;
}
