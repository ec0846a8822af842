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

/** Whether a service has just moved away from such a directory that clients use. The news of its recovery would mislead. */
export function hasLeftFilesBehind(view: PublicView): boolean {
  const { localExports: all = [], layers } = view.storage;
  const moved = recentAccount(view)?.failovers.map(({ service }) => service) ?? [];

  return all.some(
    ({ service, path }) =>
      moved.includes(service) &&
      layers.some((layer) => layer.kind === 'directory' && `${layer.path}/`.startsWith(`${path}/`)),
  );
}
