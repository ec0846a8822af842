import { CLUSTER_IDS, CLUSTERS } from '../../../lab/worlds/practice-clusters';
import { useMessages, useTranslate } from '../../messages';
import { ToolChoice } from '../../shared/tools/ToolChoice';
import { ListIcon, TypeIcon } from '../../shared/ui/icons';
import { useClassroom } from '../classroom/classroom';
import { OwnClusters } from '../clusters/OwnClusters';
import { PAGES } from '../pages';
import { Card } from '../site/Card';
import { WholeCourseCard } from '../stepped/WholeCourseCard';
import { ClusterSketch } from './ClusterSketch';
import { sandboxMessages } from './messages';
import { useUnknownCluster } from './unknown-cluster';
import './sandbox.css';

/** Machines on which nothing is graded. */
export default function SandboxPage() {
  const t = useMessages(sandboxMessages);
  const translate = useTranslate();
  const isInClass = useClassroom();
  const unknown = useUnknownCluster();
  return (
    <div className="site-content">
      <div className="site-heading">
        <h1>{translate(PAGES.sandbox.title)}</h1>
        <ToolChoice />
      </div>
      <p className="site-lead">{t.lead}</p>
      {unknown !== null && (
        <p className="unknown-cluster" role="alert">
          {t.unknown(unknown)}
        </p>
      )}
      <OwnClusters />
      <h2>{t.clusters}</h2>
      <div className="site-cards">
        {CLUSTER_IDS.map((id) => (
          <Card
            key={id}
            href={`#cluster=${id}`}
            title={translate(CLUSTERS[id].title)}
            text={translate(CLUSTERS[id].text)}
            figure={<ClusterSketch id={id} />}
          />
        ))}
      </div>
      <h2>{t.own}</h2>
      <div className="site-cards is-wide">
        <Card href="#machines" title={translate(PAGES.machines.title)} text={t.machines} figure={<TypeIcon />} />
        <Card href="#incident" title={translate(PAGES.incident.title)} text={t.incident} figure={<ListIcon />} />
      </div>
      {isInClass && (
        <>
          <h2>{t.checkpoints}</h2>
          <WholeCourseCard about="behind" />
        </>
      )}
    </div>
  );
}
