import { RELEASE } from '../../../kernel/release';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { clusterPicture, partitionCount } from '../../shared/state/cluster';
import { healthOf } from '../../shared/state/health';
import { isKept, useSession } from '../../shared/state/session';
import { exportWorld } from '../../shared/state/transfer';

const keepCopy = () => void exportWorld();

/** DC, quorum, votes, what is waited for, and whether the world is saved. */
export function StatusLine() {
  const words = useMessages();
  const view = useSession((session) => session.view);
  const preparing = useSession((session) => session.preparing);
  const mayPurge = useSession((session) => session.mayPurge);
  const { islands } = clusterPicture(view);
  const main = islands[0];
  const { saving } = view;
  const kept = useSession(isKept);
  const saved = kept
    ? words.status.saved
    : saving.reason !== null
      ? words.status.savingOff[saving.reason]
      : words.status.unsaved;
  return (
    <footer className="status-line">
      {!main && !preparing && <span className="status-item">{words.status.noCluster}</span>}
      {partitionCount(islands) > 0 && (
        <span className="status-item is-bad">{words.status.partitions(partitionCount(islands))}</span>
      )}
      {islands.slice(0, 2).map(({ id, belief }) => (
        <span className="status-island" key={id}>
          <span className="status-item">
            <span className="status-name">{words.status.dc}</span> {belief.dc ?? words.status.noDc}
          </span>
          <span className={`status-item ${belief.quorate ? 'is-good' : 'is-bad'}`}>
            <span className="status-name">{words.status.quorum}</span>{' '}
            {belief.quorate ? words.status.quorate : words.status.inquorate}
          </span>
          <span className="status-item">
            <span className="status-name">{words.status.votes}</span>{' '}
            {words.status.votesOf(belief.votes, belief.expectedVotes, belief.quorum)}
          </span>
        </span>
      ))}
      <Resources />
      {preparing && (
        <span className="status-item status-wait" role="status">
          <span className="spinner" aria-hidden="true" />
          {words.app.loading}
        </span>
      )}
      {view.clock.waitingFor !== null && (
        <span className="status-item status-wait" role="status">
          <span className="spinner" aria-hidden="true" />
          <span className="status-name">{words.status.waiting}</span>
          <code>{view.clock.waitingFor}</code>
        </span>
      )}
      <span className="bar-space" />
      <span className="status-name wide-only">Quorate {RELEASE}</span>
      {(mayPurge || saving.state === 'off' || saving.state === 'failed') && (
        <button type="button" className="status-item status-button" title={words.status.mayPurge} onClick={keepCopy}>
          {words.status.export}
        </button>
      )}
      <span className={`status-item ${saving.state === 'off' || saving.state === 'failed' ? 'is-bad' : ''}`}>
        {saved}
        {saving.file &&
          ` ${words.status.largestFile(`${saving.file.machine}:${saving.file.path}`, saving.file.megabytes)}`}
      </span>
    </footer>
  );
}

/** How many resources run and how many have failed: a way to the first that needs looking at. */
function Resources() {
  const words = useMessages().resource;
  const { running, of, failed } = healthOf(useSession((session) => session.view.resources));
  if (of === 0) return null;
  const tone = failed > 0 ? 'is-bad' : running < of ? 'is-warn' : 'is-good';
  return (
    <button type="button" className={`status-item status-button ${tone}`} title={words.look} onClick={act.explainNext}>
      {words.running(running, of)}
      {failed > 0 && `, ${words.needLook(failed)}`}
    </button>
  );
}
