import { useState } from 'react';
import { useMessages, useTranslate } from '../../messages';
import { useRunningExam } from '../../shared/state/running-exam';
import { useSession } from '../../shared/state/session';
import { showWorkspace } from '../pages';
import { switchCluster } from './actions';
import ClusterDialog, { type Question } from './ClusterDialog';
import { clusterMessages } from './messages';
import './clusters.css';

function goOnIn(id: string): void {
  void switchCluster(id);
  showWorkspace();
}

/** All of the learner's clusters. One can be deleted here without opening it, which a full storage may call for. */
export function OwnClusters() {
  const t = useMessages(clusterMessages);
  const translate = useTranslate();
  const clusters = useSession(({ view }) => view.clusters);
  const openId = useSession(({ view }) => view.cluster?.id);
  const isInExam = useRunningExam() !== null;
  const [question, setQuestion] = useState<Question | null>(null);
  if (clusters.length === 0 || isInExam) return null;

  return (
    <>
      <h2>{t.mine}</h2>
      <ul className="own-clusters" aria-label={t.mine}>
        {clusters.map((cluster) => {
          const name = translate(cluster.name);
          return (
            <li key={cluster.id}>
              <button type="button" className="own-cluster" onClick={() => goOnIn(cluster.id)}>
                <bdi>{name}</bdi> {cluster.id === openId && <span className="site-badge is-accent">{t.isOpen}</span>}
              </button>
              <button
                type="button"
                className="bar-button"
                aria-label={t.renameOne(name)}
                onClick={() => setQuestion({ kind: 'rename', cluster })}
              >
                {t.renameAction}
              </button>
              <button
                type="button"
                className="bar-button"
                aria-label={t.deleteOne(name)}
                onClick={() => setQuestion({ kind: 'delete', cluster })}
              >
                {t.deleteAction}
              </button>
            </li>
          );
        })}
      </ul>
      {question && <ClusterDialog {...question} close={() => setQuestion(null)} />}
    </>
  );
}
