import type { QuorumSettings } from '../world/corosync';
import type { Machine } from '../world/machine';

/** Who has quorum at the end of a run, or could have it. */
export function quorumOf(nodes: readonly Machine[]): { quorate: string[]; waitsForAll: boolean } {
  const running = nodes.filter(({ power, pacemaker }) => power === 'running' && pacemaker);
  return {
    quorate: running.flatMap(({ name, corosync }) => (corosync?.quorum.quorate ? name : [])),
    waitsForAll: running.some(waitsByChoice),
  };
}

function waitsByChoice({ corosync }: Machine): boolean {
  if (!corosync) return false;
  const { waiting, totalVotes, needed } = corosync.quorum;
  return waiting && totalVotes >= needed && !needsWaitForAll(corosync.settings.quorum);
}

/** These grant quorum without a majority of all votes, so waiting is what makes them safe. */
export const needsWaitForAll = ({ twoNode, lastManStanding, autoTieBreaker }: QuorumSettings): boolean =>
  twoNode || lastManStanding || autoTieBreaker;
