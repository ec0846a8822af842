import { act } from '../../shared/state/actions';
import { latestView } from '../../shared/state/session';
import { switchCluster } from '../clusters/actions';
import { showLab } from '../dock/panels';
import { entryState } from '../history-entry';
import { stageOf } from './stage';
import { showUnknownCluster } from './unknown-cluster';

/**
 * Opens `#cluster=ID`. A reload, Back and Forward return to the cluster that their entry showed. A page that loads with this
 * link, as from a bookmark, goes on in the latest cluster if that began here.
 */
export async function openCluster(id: string, isPageLoad: boolean): Promise<void> {
  const stage = stageOf(id);
  if (stage === null) return showUnknownCluster(id);
  showLab();

  const { clusters } = latestView();
  const latest = isPageLoad && clusters[0]?.source === `after-${stage}` ? clusters[0] : undefined;
  const resumed = clusters.find((cluster) => cluster.id === entryState().cluster) ?? latest;
  await (resumed ? switchCluster(resumed.id) : act.openChapter(stage));
}
