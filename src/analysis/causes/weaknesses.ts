/** The causes that can be read from a cluster without any fault: unprotected dependencies and broken rules. */

import { weakMemoize } from '../../kernel/memoize';
import { isPromotable } from '../../pacemaker/scheduler/model/tree';
import { type Cause, forRehearsal, on } from '../diagnosis/cause';
import { findResources } from '../facts/primitives';
import { reviewCluster } from '../review';
import { colocateWith, orderAfter } from '../review/commands';
import { siteOf } from '../review/machines/site';
import type { Baseline } from '../stress/baseline';
import { type UnprotectedDependency, unprotectedDependencies } from '../stress/dependencies';
import { symptomText } from '../stress/messages';

export const weaknessesOf = weakMemoize((baseline: Baseline): readonly Cause[] => [
  ...unprotectedDependencies(baseline).map((each) => dependencyCause(baseline, each)),
  ...reviewCluster(baseline.world).findings,
]);

function dependencyCause({ world }: Baseline, dependency: UnprotectedDependency): Cause {
  const kind = 'unprotected-dependency';
  const resources = [dependency.user, dependency.provider];
  const cluster = findResources(world, dependency.user)?.cluster;
  const primitives = cluster ? siteOf(world, cluster).configuration.primitives : [];
  const [user, provider] = resources.map((id) => primitives.find(({ baseId }) => baseId === id));

  const commands = dependency.lacks.flatMap((gap) => {
    if (!cluster || !user || !provider) return [];
    if (gap === 'order') return on(cluster.machine, forRehearsal(world, orderAfter(user, provider)));
    // An address follows the promoted instance. The other way round, every standby would have to stop.
    const isFollowed = dependency.through === 'address' && isPromotable(user);
    const colocation = isFollowed ? colocateWith(provider, user) : colocateWith(user, provider);
    return on(cluster.machine, forRehearsal(world, colocation));
  });
  return { kind, subject: resources.join(':'), resources, text: symptomText({ kind, ...dependency }), commands };
}
