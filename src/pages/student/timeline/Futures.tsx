import { useEffect, useState } from 'react';
import type { Glance } from '../../../engine/protocol';
import { useMessages } from '../../messages';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { clockText } from '../../shared/time-text';
import { timelineMessages } from './messages';

/** Two futures side by side: at the moment that is looked at, else each as far as it has come. What differs is marked. */
export function Futures() {
  const page = useMessages();
  const words = useMessages(timelineMessages);
  const epoch = useSession((session) => session.view.clock.epoch);
  const isPast = useSession((session) => session.view.past !== null);
  const glances = useGlances();
  const standings = glances.map(({ machines, resources }) => {
    const guests = Object.values(machines).filter(({ kind }) => kind === 'guest');
    return new Map([
      ...guests.map(({ name, state, cluster }): [string, string] => {
        const votes =
          cluster &&
          page.picture[cluster.quorate ? 'islandQuorate' : 'islandBlocked'](cluster.votes, cluster.expectedVotes);
        return [name, [page.state[state], votes ?? []].flat().join(' · ')];
      }),
      ...Object.values(resources).map(({ id, places }): [string, string] => {
        const active = places.flatMap(({ machine, state }) => (state === 'lost' ? [] : machine));
        return [id, active.sort().join(', ') || words.nowhere];
      }),
    ]);
  });
  const names = new Set(standings.flatMap((standing) => [...standing.keys()]));
  const [own, other] = standings;
  const when = (at: number) => (at === 0 && !isPast ? words.now : clockText(epoch, glances[at]?.time ?? 0).time);
  if (!own || !other) return null;
  return (
    <table className="futures" aria-label={words.compare}>
      <thead>
        <tr>
          <td />
          {[words.own, words.other].map((title, at) => (
            <th scope="col" key={title}>
              {title} <time>{when(at)}</time>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {[...names].map((name) => (
          <tr key={name} className={own.get(name) === other.get(name) ? '' : 'is-different'}>
            <th scope="row">{name}</th>
            <td>{own.get(name) ?? '–'}</td>
            <td>{other.get(name) ?? '–'}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function useGlances(): readonly Glance[] {
  const [glances, setGlances] = useState<readonly Glance[]>([]);
  const { machines, resources, course, past } = useSession((session) => session.view);
  const time = past?.time ?? null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: asked again when the cluster has changed
  useEffect(() => {
    let wanted = true;
    const asked = (['present', 'other'] as const).map((branch) => engine().ask('glance', { branch, time }));
    void Promise.all(asked).then((both) => wanted && setGlances(both));
    return () => {
      wanted = false;
    };
  }, [machines, resources, course, time]);
  return glances;
}
