/** Which of a CIB's names the cluster itself reads. Their values decide where resources run, so a copy must keep them. */
import type { Element } from '../../../world/xml';
import { walk } from '../../../xml/walk';

/** Pacemaker's meta attributes, cluster properties and node attributes, by their whole names. */
const OPTIONS = new Set(
  `target-role is-managed maintenance priority critical resource-stickiness migration-threshold failure-timeout multiple-active
  allow-migrate allow-unhealthy-nodes requires provides restart-type container container-attribute-target ordered collocated
  clone-max clone-min clone-node-max promotable promoted-max promoted-node-max notify interleave globally-unique
  remote-node remote-addr remote-port remote-connect-timeout remote-allow-migrate
  timeout interval interval-origin start-delay on-fail record-pending enabled role timestamp-format
  cluster-name dc-version dc-deadtime cluster-infrastructure have-watchdog last-lrm-refresh maintenance-mode no-quorum-policy
  symmetric-cluster stonith-enabled stonith-action stonith-timeout stonith-max-attempts stonith-watchdog-timeout concurrent-fencing
  startup-fencing priority-fencing-delay fence-reaction start-failure-is-fatal stop-all-resources stop-orphan-resources
  stop-orphan-actions remove-after-stop enable-startup-probes enable-acl shutdown-lock shutdown-lock-limit shutdown-escalation
  cluster-recheck-interval cluster-delay cluster-ipc-limit placement-strategy batch-limit migration-limit node-action-limit
  load-threshold election-timeout join-integration-timeout join-finalization-timeout transition-delay node-pending-timeout
  pe-error-series-max pe-warn-series-max pe-input-series-max
  standby shutdown terminate site-name resource-discovery-enabled probe_complete pingd`.split(/\s+/),
);
/** Their families, and the attributes that stand-ins keep. */
const FAMILIES = /^(#|(master|fail-count|last-failure|node-health|opa|ethmonitor)-)/;

/** What an element reads by name: a node attribute, or for a rule also a parameter or meta attribute. */
function namesReadBy({ name, attributes }: Element): (string | undefined)[] {
  // The agents ping and attribute are told which attribute to set.
  if (name === 'nvpair') return attributes.name === 'name' ? [attributes.value] : [];
  if (name !== 'expression') return ['score', 'node', 'target'].map((each) => attributes[`${each}-attribute`]);
  if (/defined$/.test(attributes.operation ?? '')) return [];
  return [attributes.attribute, /^(param|meta)$/.test(attributes['value-source'] ?? '') ? attributes.value : undefined];
}

export const isPacemakerOption = (name: string): boolean => OPTIONS.has(name) || FAMILIES.test(name);

/** Tells whether a rule, a constraint or a fencing level of this CIB reads the value of a name. */
export function readBy(cib: Element): (name: string) => boolean {
  const names = new Set([...walk(cib)].flatMap(namesReadBy).filter((name) => name !== undefined));
  // %0 to %9 stand for parts of a resource's id.
  const patterns = [...names].map((name) => name.split(/%\d/)).filter(({ length }) => length > 1);
  return (name) =>
    names.has(name) || patterns.some((parts) => name.startsWith(parts[0] ?? '') && name.endsWith(parts.at(-1) ?? ''));
}
