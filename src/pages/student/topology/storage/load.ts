/** The only part of this folder that every page downloads. */
import type { PublicView } from '../../../../engine/view';
import { aspectsOf } from '../scene/aspects';
import type { SceneOptions } from '../scene/scene';
import { isInDanger } from '../scene/stores';
import { isStorageLab } from '../statements/storage-steps';

/** A drill's storage is drawn closed. The ordinary picture shows danger to data, which is never left out. */
function hasClosedStorage(view: PublicView): boolean {
  const hasArray = Object.values(view.machines).some(({ site, roles }) => !site && roles?.includes('target'));
  const isShared = hasArray || view.disks.length > 0;

  return view.lab?.isDrill === true && isShared && !view.disks.some((disk) => isInDanger(view, disk));
}

/** An SBD disk holds no data. In a lab about fence devices, a blank image may be meant for SBD. */
function hasSharedData(view: PublicView): boolean {
  const { disks, targets } = view.storage;
  if (disks.length === 0) return targets.length > 0;

  const others = disks.filter(({ areas }) => areas[0]?.volumes[0]?.content !== 'sbd');
  if (!aspectsOf(view).includes('fencing')) return others.length > 0;

  const hasKeys = view.disks.some(({ keys }) => keys.length > 0);
  return hasKeys || others.some(({ areas }) => areas.length > 0 || targets.length > 0);
}

export function isAboutStorage(view: PublicView, options: SceneOptions): boolean {
  const { level, subject = 'cluster', isTrimmed, keepsStores, aspects } = options;
  if (level === 'details' || subject !== 'cluster' || (isTrimmed && !keepsStores)) return false;
  if (aspects) return aspects.includes('storage');
  if (!view.policy.showsSettings) return hasClosedStorage(view);

  return isStorageLab(view) || hasSharedData(view);
}

let code: Promise<typeof import('./picture')> | undefined;

/** Always the same promise, as React's `use` needs it. */
export function loadStoragePicture(): Promise<typeof import('./picture')> {
  code ??= import('./picture');
  return code;
}
