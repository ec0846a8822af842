import { type SubmitEvent, useState } from 'react';
import type { Cluster } from '../../../engine/clusters/cluster';
import { givenName } from '../../../engine/clusters/names';
import { useMessages, useTranslate } from '../../messages';
import { showError } from '../../shared/state/actions';
import { Dialog } from '../../shared/ui/Dialog';
import { copyCluster, deleteCluster, renameCluster } from './actions';
import { clusterMessages } from './messages';
import './clusters.css';

export interface Question {
  readonly kind: 'rename' | 'copy' | 'delete';
  readonly cluster: Cluster;
}

type Props = Question & { readonly close: () => void };

/** Asks for a cluster's new name or its copy's, or whether to delete it. */
export default function ClusterDialog(props: Props) {
  return props.kind === 'delete' ? <DeleteDialog {...props} /> : <NameDialog {...props} />;
}

function NameDialog({ kind, cluster, close }: Props) {
  const t = useMessages(clusterMessages);
  const { app } = useMessages();
  const present = useTranslate()(cluster.name);
  const isCopy = kind === 'copy';
  const [name, setName] = useState(isCopy ? t.copyName(present) : present);

  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    close();
    (isCopy ? copyCluster : renameCluster)(cluster.id, name).catch(showError);
  };

  return (
    <Dialog title={isCopy ? t.copyTitle : t.renameTitle} close={close} className="cluster-dialog">
      <form onSubmit={submit}>
        {isCopy && <p>{t.copyLead}</p>}
        <label>
          {t.name}
          <input
            type="text"
            dir="auto"
            value={name}
            data-autofocus
            onFocus={({ target }) => target.select()}
            onChange={({ target }) => setName(target.value)}
          />
        </label>
        <div className="dialog-buttons">
          <button type="button" className="button" onClick={close}>
            {app.cancel}
          </button>
          <button type="submit" className="button primary" disabled={!givenName(name)}>
            {isCopy ? t.copyAction : t.renameAction}
          </button>
        </div>
      </form>
    </Dialog>
  );
}

function DeleteDialog({ cluster, close }: Props) {
  const t = useMessages(clusterMessages);
  const { app } = useMessages();
  const translate = useTranslate();

  const confirm = () => {
    close();
    deleteCluster(cluster.id).catch(showError);
  };

  return (
    <Dialog title={t.deleteTitle} close={close} className="cluster-dialog">
      <p>{t.deleteQuestion(translate(cluster.name))}</p>
      <div className="dialog-buttons">
        <button type="button" className="button" data-autofocus onClick={close}>
          {app.cancel}
        </button>
        <button type="button" className="button primary" onClick={confirm}>
          {t.deleteAction}
        </button>
      </div>
    </Dialog>
  );
}
