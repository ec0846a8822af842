import { act } from '../../shared/state/actions';
import { latestView } from '../../shared/state/session';
import { showLab } from '../dock/panels';
import { stageOf } from './stage';
import { showUnknownCluster } from './unknown-cluster';

/** Opens `#cluster=ID`. The cluster that was open last is not reset, even after a lab. */
export async function openCluster(id: string): Promise<void> {
  const stage = stageOf(id);
  if (stage === null) return showUnknownCluster(id);
  const { world, isOutsideLabs } = latestView();
  showLab();
  if (world !== `after-${stage}` || !isOutsideLabs) await act.openCluster(stage);
}
