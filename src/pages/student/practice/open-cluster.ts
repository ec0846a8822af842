import { CHAPTERS } from '../../../lab/worlds/chapters';
import { act } from '../../shared/state/actions';
import { latestView, type Session, useSession } from '../../shared/state/session';
import { showLab } from '../dock/panels';
import { CLUSTERS } from './clusters';
import { showUnknownCluster } from './unknown-cluster';

function until(isMet: (session: Session) => boolean): Promise<void> {
  return new Promise((resolve) => {
    if (isMet(useSession.getState())) return resolve();
    const stop = useSession.subscribe((session) => {
      if (!isMet(session)) return;
      stop();
      resolve();
    });
  });
}

/** Opens `#cluster=ID`: a practice cluster or a checkpoint of the slides. One that is already open is not reset. */
export async function openCluster(id: string): Promise<void> {
  const stage = Object.hasOwn(CLUSTERS, id) ? `practice-${id}` : Object.hasOwn(CHAPTERS, id) ? id : null;
  if (stage === null) return showUnknownCluster(id);
  const isOpen = ({ view }: Pick<Session, 'view'>) => view.world === `after-${stage}` && view.isOutsideLabs;
  showLab();
  if (!isOpen({ view: latestView() })) await act.openChapter(stage);
  void until(isOpen)
    .then(() => until((session) => !isOpen(session)))
    .then(() => {
      // Otherwise a reload would return to the cluster that the user has left.
      if (location.hash === `#cluster=${id}`) history.replaceState(null, '', location.pathname + location.search);
    });
}
