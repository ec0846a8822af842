/** The only part of this folder that every page downloads. */
import type { PublicView } from '../../../../engine/view';
import { aspectsOf } from '../scene/aspects';
import type { SceneOptions } from '../scene/scene';

/** An SBD disk holds no data, and a lab about fence devices needs the room for those. */
export function isAboutStorage(view: PublicView, options: SceneOptions): boolean {
  const { level, subject = 'cluster', isTrimmed, keepsStores, aspects } = options;
  if (level === 'details' || subject !== 'cluster' || (isTrimmed && !keepsStores)) return false;
  if (aspects) return aspects.includes('storage');
  if (!view.policy.showsSettings) return false;
  if (view.labs.some((lab) => lab.id === view.labId && lab.subject === 'storage')) return true;

  const { disks, targets } = view.storage;
  const hasData = disks.some(({ areas }) => areas[0]?.volumes[0]?.content !== 'sbd');
  return (disks.length > 0 ? hasData : targets.length > 0) && !aspectsOf(view).includes('fencing');
}

let code: Promise<typeof import('./picture')> | undefined;

/** Always the same promise, as React's `use` needs it. */
export function loadStoragePicture(): Promise<typeof import('./picture')> {
  code ??= import('./picture');
  return code;
}
