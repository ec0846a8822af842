import type { PublicView, ResourceView } from '../../../engine/views/view';

export interface ResourceSummary {
  readonly running: number;
  /**
   * Number of resources that should be running. Groups count per member and clones once. Disabled resources don't
   * count, nor do those that stand by while another site has their ticket.
   */
  readonly total: number;
  readonly failed: number;
}

const FAILED = ['failed', 'blocked', 'lost'] as const;
const isFailed = ({ idle, places }: ResourceView): boolean =>
  [idle, ...places.map(({ state }) => state)].some((state) => FAILED.some((each) => each === state));

export function summarizeResources({ resources, sites }: Pick<PublicView, 'resources' | 'sites'>): ResourceSummary {
  const granted = sites.flatMap(({ tickets }) => tickets.flatMap(({ name, isGranted }) => (isGranted ? name : [])));
  const standsBy = ({ idle, lacksTicket = '' }: ResourceView) => idle === 'stopped' && granted.includes(lacksTicket);
  const enabled = Object.values(resources).filter(
    (each) => each.kind !== 'group' && each.idle !== 'disabled' && !standsBy(each),
  );
  return {
    running: enabled.filter(({ places }) => places.some(({ state }) => state !== 'lost')).length,
    total: enabled.length,
    failed: enabled.filter(isFailed).length,
  };
}
