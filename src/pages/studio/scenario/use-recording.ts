import { useEffect, useState } from 'react';
import type { Part } from '../../../authoring/scenario/model';
import { act } from '../../shared/state/actions';
import { useDraft } from '../drafts/draft';
import { showErrorNotice } from '../notices';
import { enqueue, sandbox } from '../sandbox-client';
import { setRecording, useRebuilds } from './step-actions';

/** Loads the cluster as a part has left it, and records. Returns how many steps led to it, or null while it loads. */
export function useRecording(part: Part): number | null {
  const rebuilds = useRebuilds();
  const [loaded, setLoaded] = useState<number | null>(null);

  useEffect(() => {
    const { steps, generation } = useDraft.getState();
    if (!steps) return;

    const { scenario, recordings } = steps;
    let isMounted = true;
    const isWanted = () =>
      isMounted && rebuilds === useRebuilds.getState() && generation === useDraft.getState().generation;

    void enqueue('starting', async () => {
      if (!isWanted()) return;

      await sandbox.recordPart(scenario.cluster, recordings, part);
      if (!isWanted()) return;

      const earlier = recordings[part];
      sandbox
        .followRecording((added) => isWanted() && setRecording(part, [...earlier, ...added]))
        .catch(showErrorNotice);
      setLoaded(earlier.length);
      act.speed(1);
    });

    return () => {
      isMounted = false;
      setLoaded(null);
    };
  }, [part, rebuilds]);

  return loaded;
}
