import { CHAPTERS } from '../../../lab/worlds/chapters';
import { act } from '../../shared/state/actions';
import { latestView } from '../../shared/state/session';
import { showLab } from '../dock/panels';
import { CLUSTERS } from './clusters';
import { showUnknownCluster } from './unknown-cluster';

/** Opens `#cluster=ID`: a practice cluster or a checkpoint of the slides. One that is already open is not reset. */
export async function openCluster(id: string): Promise<void> {
  const stage = Object.hasOwn(CLUSTERS, id) ? `practice-${id}` : Object.hasOwn(CHAPTERS, id) ? id : null;
  if (stage === null) return showUnknownCluster(id);
  const { world, isOutsideLabs } = latestView();
  showLab();
  if (world !== `after-${stage}` || !isOutsideLabs) await act.openChapter(stage);
}
