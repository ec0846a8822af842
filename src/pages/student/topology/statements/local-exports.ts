/** Statements about clients' files that don't move with their service. */
import type { PublicView } from '../../../../engine/view';
import { recentAccount } from '../../timeline/account-text';
import type { Statement } from './statement';

export function localExports({ storage, policy }: PublicView): Statement[] {
  const all = (policy.showsDiagnosis && storage.localExports) || [];
  const [first] = all;
  if (!first) return [];

  const { service, machine } = first;
  const paths = all.flatMap((each) => (each.service === service && each.machine === machine ? each.path : []));
  return [{ kind: 'local-export', tone: 'warn', subject: [service], machine, paths }];
}

/** Whether such a service has just moved, so that the news of its recovery would mislead. */
export const hasLeftFilesBehind = (view: PublicView): boolean =>
  recentAccount(view)?.failovers.some(({ service }) =>
    view.storage.localExports?.some((each) => each.service === service),
  ) ?? false;
