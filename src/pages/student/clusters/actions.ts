import { getMessages } from '../../messages';
import { mayLeaveMachines, showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { prepareWorld } from '../../shared/state/entry';
import { latestView, sessionActions } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { saveScreens, wipeScreens } from '../../shared/terminals/pool';
import { screens } from '../../shared/terminals/screens';
import { showLab } from '../dock/panels';
import { clusterMessages } from './messages';

export async function switchCluster(id: string): Promise<void> {
  if (id === latestView().cluster?.id || !mayLeaveMachines()) return;

  showLab();
  await prepareWorld(() => engine().ask('cluster.switch', { id }), 'stored').catch(showError);
}

export async function renameCluster(id: string, name: string): Promise<void> {
  await engine().ask('cluster.rename', { id, name });
}

/** Copies the open cluster, which has this id, with its terminals' text. */
export async function copyCluster(id: string, name: string): Promise<void> {
  const copy = await engine().ask('cluster.copy', { name });

  saveScreens();
  for (const [terminal, screen] of Object.entries(screens.allOf(id))) screens.save(copy.id, terminal, screen);
  sessionActions.showBriefNotice(() => getMessages(clusterMessages).copied(copy.name[useSettings.getState().language]));
}

export async function deleteCluster(id: string): Promise<void> {
  const remove = async () => {
    await engine().ask('cluster.delete', { id });
    wipeScreens((owner) => owner === id);
  };

  await (id === latestView().cluster?.id ? prepareWorld(remove, 'stored') : remove());
}
