import type { SupportTable } from '../../kernel/support';
import { noticeSettings } from '../../machine/support-notice';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { walk } from '../../xml/walk';
import { findSection } from '../cib/sections';

export const CLUSTER_PROPERTIES: SupportTable = {
  works: `batch-limit cluster-delay cluster-infrastructure cluster-name cluster-recheck-interval concurrent-fencing dc-deadtime
    dc-version enable-acl enable-startup-probes have-watchdog load-threshold maintenance-mode no-quorum-policy node-health-base
    node-health-green node-health-red node-health-strategy node-health-yellow placement-strategy priority-fencing-delay
    remove-after-stop shutdown-escalation start-failure-is-fatal startup-fencing stonith-action stonith-enabled
    stonith-max-attempts stonith-timeout stonith-watchdog-timeout stop-all-resources stop-orphan-actions stop-orphan-resources
    symmetric-cluster pe-error-series-max pe-input-series-max pe-warn-series-max`,
  harmless: 'cluster-ipc-limit',
  unsimulated: `election-timeout=2min fence-reaction=stop join-finalization-timeout=30min join-integration-timeout=3min
    migration-limit=-1 node-action-limit=0
    shutdown-lock=false shutdown-lock-limit=0 transition-delay=0s`,
};

export const META_ATTRIBUTES: SupportTable = {
  works: `allow-migrate allow-unhealthy-nodes clone-max clone-min clone-node-max critical failure-timeout globally-unique interleave
    is-managed maintenance migration-threshold multiple-active notify ordered priority promotable promoted-max promoted-node-max
    provides requires resource-stickiness target-role`,
  unsimulated:
    'container-attribute-target remote-addr remote-allow-migrate remote-connect-timeout remote-node remote-port',
};

export const OPERATION_OPTIONS: SupportTable = {
  works: 'enabled interval name on-fail record-pending role timeout OCF_CHECK_LEVEL',
  harmless: 'description id',
  unsimulated: 'interval-origin start-delay=0 start-delay=0s trace_file trace_ra=0',
};

export const FENCING_ATTRIBUTES: SupportTable = {
  works: `pcmk_action_limit pcmk_delay_base pcmk_delay_max pcmk_host_argument pcmk_host_check pcmk_host_list pcmk_host_map
    pcmk_monitor_timeout pcmk_off_action pcmk_off_retries pcmk_off_timeout pcmk_on_action pcmk_on_retries pcmk_on_timeout
    pcmk_reboot_action pcmk_reboot_retries pcmk_reboot_timeout`,
  unsimulated: `pcmk_list_action=list pcmk_list_retries=2 pcmk_list_timeout=60s pcmk_monitor_action=monitor pcmk_monitor_retries=2
    pcmk_status_action=status pcmk_status_retries=2 pcmk_status_timeout=60s`,
};

const pairsBelow = (element: Element): [string, string][] =>
  [...walk(element)].flatMap(({ name, attributes }) =>
    name === 'nvpair' ? [[attributes.name ?? '', attributes.value ?? '']] : [],
  );

/** Reports the options in a cluster's configuration that have no effect here. */
export function noticeOptions(world: World, machineName: string, cib: Element): void {
  const notice = (table: SupportTable, settings: [string, string][], place: string) =>
    noticeSettings(world, machineName, table, settings, place);
  const configuration = findSection(cib, 'configuration');
  for (const element of configuration ? walk(configuration) : []) {
    const { name, attributes } = element;
    if (name === 'cluster_property_set') notice(CLUSTER_PROPERTIES, pairsBelow(element), 'the cluster properties');
    else if (name === 'meta_attributes') notice(META_ATTRIBUTES, pairsBelow(element), "a resource's meta attributes");
    else if (name === 'op' || name === 'op_defaults')
      notice(OPERATION_OPTIONS, [...Object.entries(attributes), ...pairsBelow(element)], "an operation's options");
    else if (name === 'primitive' && attributes.class === 'stonith')
      notice(FENCING_ATTRIBUTES, pairsBelow(element), `the fence device ${attributes.id}`);
  }
}
