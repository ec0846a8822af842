import { useEffect, useState } from 'react';
import type { ResourceAnswer } from '../../../engine/protocol';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';

/** Debounce interval in real ms. Cluster changes come in bursts. */
const DEBOUNCE_MS = 300;

type Answer = { readonly resource: string; readonly answer: ResourceAnswer | null };

/** Fetches a resource's placement explanation and refreshes it when the cluster changes. Undefined while loading. */
export function useWhy(resource: string): ResourceAnswer | null | undefined {
  const [known, setKnown] = useState<Answer | null>(null);
  const resources = useSession((session) => session.view.resources);
  const hold = useSession((session) => session.view.hold);
  const machines = useSession((session) => session.view.machines);
  const newest = useSession((session) => session.history.at(-1)?.id);
  const isKnown = known?.resource === resource;
  // biome-ignore lint/correctness/useExhaustiveDependencies: these are what the answer depends on
  useEffect(() => {
    let wanted = true;
    const ask = () => {
      engine()
        .ask('explain', { resource })
        .then(
          (answer) => wanted && setKnown({ resource, answer }),
          () => wanted && setKnown({ resource, answer: null }),
        );
    };
    const timer = setTimeout(ask, isKnown ? DEBOUNCE_MS : 0);
    return () => {
      wanted = false;
      clearTimeout(timer);
    };
  }, [resource, resources, hold, machines, newest]);
  return isKnown ? known.answer : undefined;
}
