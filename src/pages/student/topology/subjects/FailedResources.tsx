import type { PublicView } from '../../../../engine/view';
import type { ResourceView } from '../../../../views/cluster-view';
import { useMessages } from '../../../messages';
import type { TopologyActions } from '../actions';
import { Control } from '../Control';
import type { ChipState } from '../chips';
import { topologyMessages } from '../messages';
import { ResourceMark } from '../ResourceMark';
import { subjectMessages } from './messages';

const FAILED: readonly ChipState[] = ['failed', 'blocked'];

interface FailedResourcesProps {
  readonly view: PublicView;
  readonly actions: TopologyActions | undefined;
}

/** The resources that have failed or run nowhere, which stay in view whatever the subject is. */
export function FailedResources({ view, actions }: FailedResourcesProps) {
  const t = useMessages(subjectMessages);
  const states = useMessages(topologyMessages).resource.state;
  const stateOf = ({ idle, places }: ResourceView): ChipState | undefined =>
    idle ?? places.find(({ state }) => FAILED.includes(state))?.state;
  const failed = Object.values(view.resources).flatMap((resource) => {
    const state = resource.kind !== 'group' && stateOf(resource);
    if (!state) return [];
    return { id: resource.id, state, reason: FAILED.includes(state) ? resource.exitReason : undefined };
  });
  if (failed.length === 0) return null;

  return (
    <p className="diagram-resources">
      {t.resources}
      {failed.map(({ id, state, reason }) => (
        <Control
          key={id}
          className={`state-${state}`}
          data-resource={id}
          onClick={actions && (() => actions.selectResource?.(id))}
        >
          <ResourceMark state={state} /> <b>{id}</b> {states[state]} {reason && <samp title={reason}>{reason}</samp>}
        </Control>
      ))}
    </p>
  );
}
