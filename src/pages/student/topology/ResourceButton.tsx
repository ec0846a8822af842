import type { ResourceView } from '../../../views/cluster-view';
import { useMessages } from '../../messages';
import { sessionActions } from '../../shared/state/session';
import type { ChipState } from './chips';
import { topologyMessages } from './messages';
import { ResourceMark } from './ResourceMark';

/** A resource in a list. A click opens its explanation. */
export function ResourceButton({ resource, state }: { resource: ResourceView; state: ChipState }) {
  const t = useMessages(topologyMessages).resource;
  return (
    <button
      type="button"
      className="resource-button"
      data-resource={resource.id}
      title={t.askWhy}
      onClick={() => sessionActions.select({ kind: 'resource', resource: resource.id })}
    >
      <ResourceMark state={state} label={t.state[state]} />
      {resource.id}
      {resource.address !== null && <span className="resource-address">{resource.address}</span>}
    </button>
  );
}
