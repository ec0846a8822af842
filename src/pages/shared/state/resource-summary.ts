import type { PublicView, ResourceView } from '../../../engine/views/view';

export interface ResourceSummary {
  readonly running: number;
  /**
   * Number of resources that should be running. Groups count per member, clones once, and disabled resources not at
   * all.
   */
  readonly total: number;
  readonly failed: number;
}

const FAILED = ['failed', 'blocked', 'lost'] as const;
const isFailed = ({ idle, places }: ResourceView): boolean =>
  [idle, ...places.map(({ state }) => state)].some((state) => FAILED.some((each) => each === state));

export function summarizeResources(resources: PublicView['resources']): ResourceSummary {
  const enabled = Object.values(resources).filter(({ kind, idle }) => kind !== 'group' && idle !== 'disabled');
  return {
    running: enabled.filter(({ places }) => places.some(({ state }) => state !== 'lost')).length,
    total: enabled.length,
    failed: enabled.filter(isFailed).length,
  };
}
