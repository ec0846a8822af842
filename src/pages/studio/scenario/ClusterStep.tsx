import { type ReactNode, useEffect, useState } from 'react';
import { practiceCluster } from '../../../authoring/scenario/edit';
import type { Cluster } from '../../../authoring/scenario/model';
import { CLUSTER_IDS, CLUSTERS } from '../../../lab/worlds/practice-clusters';
import { getMessages, useMessages, useTranslate } from '../../messages';
import { TypeIcon } from '../../shared/ui/icons';
import { ClusterSketch } from '../../student/sandbox/ClusterSketch';
import '../../student/sandbox/sandbox.css';
import { useDraft } from '../drafts/draft';
import { showErrorNotice } from '../notices';
import { scenarioMessages } from './messages';
import styles from './ScenarioView.module.css';
import { Screen } from './Screen';
import { runInWorker } from './scenario-worker';
import { changeScenario, openStep } from './step-actions';

const isSame = (one: Cluster | undefined, other: Cluster) => JSON.stringify(one) === JSON.stringify(other);

function choose(cluster: Cluster): void {
  const { scenario, recordings } = useDraft.getState().steps ?? {};
  const hasLines = Object.values(recordings ?? {}).some((recording) => recording.length > 0);
  if (hasLines && !isSame(scenario?.cluster, cluster) && !confirm(getMessages(scenarioMessages).confirmCluster)) return;

  changeScenario((scenario) => ({ ...scenario, cluster }));
  openStep('damage');
}

export function ClusterStep({ chosen }: { chosen?: Cluster }) {
  const t = useMessages(scenarioMessages);
  const translate = useTranslate();
  const [isCopying, setCopying] = useState(false);
  const isOwn = chosen !== undefined && !CLUSTER_IDS.some((id) => isSame(chosen, practiceCluster(id)));

  useEffect(() => {
    if (!isCopying) return;

    const fail = (error: unknown) => {
      setCopying(false);
      showErrorNotice(error);
    };
    return runInWorker(async (calls) => {
      const cluster = await calls.ownCluster();
      setCopying(false);
      if (cluster) choose(cluster);
      else fail(t.noOwnCluster);
    }, fail);
  }, [isCopying, t]);

  return (
    <Screen title={t.whichCluster}>
      <div className={styles.cards}>
        {CLUSTER_IDS.map((id) => (
          <Card
            key={id}
            title={translate(CLUSTERS[id].title)}
            text={translate(CLUSTERS[id].text)}
            isChosen={isSame(chosen, practiceCluster(id))}
            onChoose={() => choose(practiceCluster(id))}
          >
            <ClusterSketch id={id} />
          </Card>
        ))}
        <Card title={t.ownCluster} text={t.ownClusterNote} isChosen={isOwn} onChoose={() => setCopying(true)}>
          <span className={styles.ownFigure}>{isCopying ? <span className="spinner" /> : <TypeIcon />}</span>
        </Card>
      </div>
    </Screen>
  );
}

interface CardProps {
  readonly title: string;
  readonly text: string;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
  readonly children: ReactNode;
}

function Card({ title, text, isChosen, onChoose, children }: CardProps) {
  return (
    <button type="button" className={`choice ${styles.card}`} aria-current={isChosen} onClick={onChoose}>
      {children}
      <span>
        <b>{title}</b> <span>{text}</span>
      </span>
    </button>
  );
}
