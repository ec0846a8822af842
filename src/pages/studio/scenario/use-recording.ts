import { useEffect, useState } from 'react';
import type { Part } from '../../../authoring/scenario/model';
import { act } from '../../shared/state/actions';
import { useDraft } from '../drafts/draft';
import { showErrorNotice } from '../notices';
import type { RecordedStep } from '../sandbox/recorder';
import { enqueue, sandbox } from '../sandbox-client';
import { useRebuilds } from './step-actions';

/** Receives the steps that the part had when its cluster was loaded, and all that were recorded since. */
export type RecordingListener = (part: Part, earlier: readonly RecordedStep[], added: readonly RecordedStep[]) => void;

/** Loads the cluster as a part has left it, and records. Returns how many steps led to it, or null while it loads. */
export function useRecording(part: Part, listener: RecordingListener): number | null {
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

      sandbox.followRecording((added) => isWanted() && listener(part, recordings[part], added)).catch(showErrorNotice);
      setLoaded(recordings[part].length);
      act.speed(1);
    });

    return () => {
      isMounted = false;
      setLoaded(null);
    };
  }, [part, listener, rebuilds]);

  return loaded;
}
