import { useEffect, useState } from 'react';
import type { ClusterSnapshot } from '../../../engine/protocol';
import { useMessages } from '../../messages';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { clockText } from '../../shared/time-text';
import { topologyMessages } from '../topology/messages';
import { timelineMessages } from './messages';

/** Compares two timeline branches at the selected time, or else at the end of each. Differences are highlighted. */
export function BranchComparison() {
  const core = useMessages();
  const { topology } = useMessages(topologyMessages);
  const t = useMessages(timelineMessages);
  const epoch = useSession((session) => session.view.clock.epoch);
  const isPast = useSession((session) => session.view.past !== null);
  const snapshots = useSnapshots();
  const summaries = snapshots.map(({ machines, resources }) => {
    const guests = Object.values(machines).filter(({ kind }) => kind === 'guest');
    return new Map([
      ...guests.map(({ name, state, cluster }): [string, string] => {
        const votes =
          cluster &&
          `${cluster.quorate ? topology.quorate : topology.inquorate} · ${topology.votes(cluster.votes, cluster.expectedVotes)}`;
        return [name, [core.state[state], votes ?? []].flat().join(' · ')];
      }),
      ...Object.values(resources).map(({ id, places }): [string, string] => {
        const active = places.flatMap(({ machine, state }) => (state === 'lost' ? [] : machine));
        return [id, active.sort().join(', ') || t.nowhere];
      }),
    ]);
  });
  const names = new Set(summaries.flatMap((summary) => [...summary.keys()]));
  const [current, other] = summaries;
  const when = (at: number) => (at === 0 && !isPast ? t.now : clockText(epoch, snapshots[at]?.time ?? 0).time);
  if (!current || !other) return null;
  return (
    <table className="branch-comparison" aria-label={t.compare}>
      <thead>
        <tr>
          <td />
          {[t.own, t.other].map((title, at) => (
            <th scope="col" key={title}>
              {title} <time>{when(at)}</time>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {[...names].map((name) => (
          <tr key={name} className={current.get(name) === other.get(name) ? '' : 'is-different'}>
            <th scope="row">{name}</th>
            <td>{current.get(name) ?? '–'}</td>
            <td>{other.get(name) ?? '–'}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function useSnapshots(): readonly ClusterSnapshot[] {
  const [snapshots, setSnapshots] = useState<readonly ClusterSnapshot[]>([]);
  const { machines, resources, timelineRevision: revision, past } = useSession((session) => session.view);
  const time = past?.time ?? null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: asked again when the cluster has changed
  useEffect(() => {
    let wanted = true;
    const asked = (['present', 'other'] as const).map((branch) => engine().ask('glance', { branch, time }));
    void Promise.all(asked).then((both) => wanted && setSnapshots(both));
    return () => {
      wanted = false;
    };
  }, [machines, resources, revision, time]);
  return snapshots;
}
