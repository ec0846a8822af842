/** The configuration review: weaknesses that can be read from a cluster without trying anything. See docs/reference/review-rules.md. */

import { clusterOn, isOnLoopback } from '../../corosync/identity';
import type { World } from '../../world/world';
import { withNativeCommands } from '../diagnosis/cause';
import { clustersOf, machineOfNode } from '../facts/clusters';
import { siteNameOf } from '../health/sites';
import { CIB_RULES } from './cib';
import { NODE_RULES, SAN_RULES } from './machines';
import { dlmFileObservations } from './machines/fencing';
import { sanOf } from './machines/san';
import { type Site, siteOf } from './machines/site';
import { applyRules, distinctBy, type Review, type ReviewFinding } from './rule';
import { REHEARSAL_RULE_IDS, RULE_IDS } from './rule-ids';

export { reviewCib } from './cib';
export type { Review, ReviewFinding } from './rule';
export { RULE_IDS } from './rule-ids';

/**
 * Applies the rules to every cluster that runs. Without one, only those about iSCSI apply. It reads disks, so the world's
 * code must be loaded, as it is once a simulation has run it.
 */
export function reviewCluster(world: World): Review {
  // Of the partitions of a cluster, the first is the one with quorum.
  const clusters = distinctBy(clustersOf(world), ({ machine }) => siteNameOf(machine) ?? '');
  const sites = clusters.map((cluster) => siteOf(world, cluster));
  const san = applyRules(SAN_RULES, sanOf(world, sites));
  const findings = sites.flatMap((site) =>
    reviewSite(site).map((finding) => (sites.length > 1 ? inCluster(site, finding) : finding)),
  );
  if (world.rehearsal && sites.length > 0)
    return { rules: REHEARSAL_RULE_IDS, findings: findings.filter(({ rule }) => REHEARSAL_RULE_IDS.includes(rule)) };
  return { rules: sites.length > 0 ? RULE_IDS : san.rules, findings: [...findings, ...san.findings] };
}

/** Failures and offline nodes follow from an address conflict, and a goal shows only the first finding. */
const conflictsFirst = (a: ReviewFinding, b: ReviewFinding) =>
  Number(b.rule === 'address-conflict') - Number(a.rule === 'address-conflict');

function reviewSite(site: Site): ReviewFinding[] {
  const dlm = { 'dlm-fencing-off': { ...CIB_RULES['dlm-fencing-off'], check: dlmFileObservations } };
  const node = site.members.find(({ pacemaker }) => pacemaker)?.name;
  return [applyRules(CIB_RULES, site.configuration, node), applyRules({ ...dlm, ...NODE_RULES }, site, node)]
    .flatMap(({ findings }) => findings)
    .toSorted(conflictsFirst)
    .map(({ machines, ...finding }) => ({
      ...withNativeCommands(site.world, finding),
      ...(machines && { machines: machines.map((name) => machineOfNode(site.world, name)?.name ?? name) }),
    }));
}

/** Two clusters may have resources of the same names. */
function inCluster({ configuration, members: [member] }: Site, finding: ReviewFinding): ReviewFinding {
  const name =
    member?.corosync && isOnLoopback(member.corosync.settings)
      ? clusterOn(member.name, member.corosync)
      : (configuration.cluster.options.configured.get('cluster-name') ?? '');
  const text = { ko: `${name}: ${finding.text.ko}`, en: `${name}: ${finding.text.en}` };
  return { ...finding, subject: `${finding.subject ?? ''}@${name}`, key: `${finding.key}@${name}`, text };
}
