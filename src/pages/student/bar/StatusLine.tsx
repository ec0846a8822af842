import { RELEASE } from '../../../kernel/release';
import { versionsOf } from '../../../kernel/tool-set';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { groupByPartition, type Partition, partitionCount } from '../../shared/state/cluster';
import { isInSplitBrain } from '../../shared/state/health';
import { summarizeResources } from '../../shared/state/resource-summary';
import { isSaved, sessionActions, useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { useEviction } from '../../shared/storage/eviction';
import { useNarrow } from '../../shared/ui/use-narrow';
import { exportWorld } from '../backup/world-files';
import { OfflineIndicator } from '../offline/OfflineIndicator';
import { headlineOf } from '../topology/headline-text';
import { topologyMessages } from '../topology/messages';

const dismissNotice = () => sessionActions.showNotice(null);
const exportCopy = () => void exportWorld();

/** Shows the DC, quorum, votes, the running command and the save state. */
export function StatusLine() {
  const t = useMessages();
  const view = useSession((session) => session.view);
  const preparing = useSession((session) => session.preparing);
  const notice = useSession((session) => session.notice);
  const eviction = useEviction();
  const { partitions } = groupByPartition(view);
  const main = partitions[0];
  const { saving } = view;
  const [, pacemaker] = versionsOf(view.tools);
  const allSaved = useSession(isSaved);
  const editing = saving.editors && (saving.editors.includes(null) ? t.status.editorUnsaved : t.status.editorKept);
  const saved = allSaved
    ? view.playback?.isDebugging
      ? t.status.copy
      : (editing ?? t.status.saved)
    : saving.reason !== null
      ? t.status.savingOff[saving.reason]
      : t.status.unsaved;
  return (
    <footer className="status-line" data-split={partitions.length > 1}>
      {!main && !preparing && <span className="status-item">{t.status.noCluster}</span>}
      {partitionCount(partitions) > 0 && (
        <span className="status-item is-bad">{t.status.partitions(partitionCount(partitions))}</span>
      )}
      {partitions.slice(0, 2).map(({ id, belief }, at) => (
        <span className="status-island" key={id}>
          <span className="status-item status-detail">
            <span className="status-name">{t.status.dc}</span>{' '}
            {(partitions.length > 1 ? belief.dc?.replace(/^([a-z][\w-]*)\..*/i, '$1') : belief.dc) ?? t.status.noDc}
          </span>
          <span
            className={`status-item ${belief.quorate && !isInSplitBrain(view, partitions[at] as Partition) ? 'is-good' : 'is-bad'}`}
          >
            <span className="status-name">{t.status.quorum}</span>{' '}
            {belief.quorate ? t.status.quorate : t.status.inquorate}
            {!belief.quorate && belief.waitsForAll && <code> (wait_for_all)</code>}
          </span>
          <span className="status-item status-detail">
            <span className="status-name">{t.status.votes}</span>{' '}
            {t.status.votesOf(belief.votes, belief.expectedVotes, belief.quorum)}
          </span>
        </span>
      ))}
      <Resources />
      {preparing && (
        <span className="status-item status-wait" role="status">
          <span className="spinner" aria-hidden="true" />
          {t.app.loading}
        </span>
      )}
      {view.clock.speed === 0 && !view.playback && (
        <span className="status-item is-warn" role="status" title="Alt+P">
          {t.clock.paused}
        </span>
      )}
      {view.clock.waitingFor !== null && (
        <span className="status-item status-wait" role="status">
          <span className="spinner" aria-hidden="true" />
          <span className="status-name">{t.status.waiting}</span>
          <code>{view.clock.waitingFor}</code>
        </span>
      )}
      {notice && (
        <button type="button" className="status-button status-notice is-warn" title={notice} onClick={dismissNotice}>
          <span role="status">{notice}</span> <span aria-hidden="true">×</span>
        </button>
      )}
      <span className="bar-space" />
      {view.world !== '' && (
        <span className="status-name status-tools">
          {view.pcs}
          <span className="status-detail"> · {pacemaker}</span>
        </span>
      )}
      <span className="status-name wide-only">Quorate {RELEASE}</span>
      <OfflineIndicator />
      {view.policy.offersCopies && (eviction !== null || saving.state === 'off' || saving.state === 'failed') && (
        <button
          type="button"
          className="status-item status-button status-backup"
          title={eviction === 'never' ? undefined : t.status.mayPurge}
          onClick={exportCopy}
        >
          {t.status.export}
        </button>
      )}
      <span className={`status-item ${saving.state === 'off' || saving.state === 'failed' ? 'is-bad' : ''}`}>
        {saved}
        {saving.file && ` ${t.status.largestFile(`${saving.file.machine}:${saving.file.path}`, saving.file.megabytes)}`}
      </span>
    </footer>
  );
}

/** How many resources run. The headline says what is wrong, unless a narrow screen hides it. A click explains it. */
function Resources() {
  const t = useMessages(topologyMessages).resource;
  const isNarrow = useNarrow();
  const view = useSession((session) => session.view);
  const language = useSettings((settings) => settings.language);
  const { tone, title } = headlineOf(view, language);
  const { total, instances } = summarizeResources(view);
  if (tone === 'danger' && isNarrow) return <strong className="status-item status-danger">{title}</strong>;
  if (total === 0) return null;
  return (
    <button
      type="button"
      className={`status-item status-button is-${tone === 'danger' ? 'bad' : tone}`}
      title={`${title}\n${t.look}`}
      onClick={act.explainNext}
    >
      {isNarrow && tone === 'bad' ? title : t.running(instances)}
    </button>
  );
}
