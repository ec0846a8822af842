import type { OptionLists, OptionMetadata } from '../facts/options';

/** Reads a table with the columns: name and status, type and allowed values, default, description. */
function table(text: string): OptionMetadata[] {
  return text
    .trim()
    .split('\n')
    .map((row) => {
      const [head = '', content = '', preset, description = ''] = row.split('|').map((cell) => cell.trim());
      const [name = '', status] = head.split(' ');
      const [type = '', ...values] = content.split(' ');
      return {
        name,
        type,
        description,
        ...(preset && { default: preset }),
        ...(values.length > 0 && { values }),
        ...(status && { status: status as NonNullable<OptionMetadata['status']> }),
      };
    });
}

const FENCE_ACTIONS = ['reboot', 'off', 'on', 'list', 'monitor', 'status'].map(
  (action) => `pcmk_${action}_action advanced | string | ${action} | The agent action that stands in for ${action}
    pcmk_${action}_timeout advanced | timeout | 60s | How long ${action} may take on this device
    pcmk_${action}_retries advanced | integer | 2 | How often ${action} is tried within its timeout`,
);

export const optionLists: OptionLists = {
  cluster: {
    name: 'cluster-options',
    title: 'Pacemaker cluster options',
    description: 'Properties of the whole cluster, kept in the crm_config section of the CIB.',
    options: table(`
      dc-version generated | version | | The Pacemaker version of the Designated Controller
      cluster-infrastructure generated | string | | The cluster layer in use
      cluster-name | string | | The cluster's name, which rules can test as #cluster-name
      dc-deadtime | duration | 20s | How long a starting node waits to hear from a Designated Controller
      cluster-recheck-interval | duration | 15min | How often the scheduler runs although nothing has changed
      fence-reaction | select stop panic | stop | What a node does when it learns that it has been fenced
      election-timeout advanced | duration | 2min | How long an election may take
      shutdown-escalation advanced | duration | 20min | How long a shutdown may take before the controller exits anyway
      join-integration-timeout advanced | duration | 3min | How long the first phase of a join may take
      join-finalization-timeout advanced | duration | 30min | How long the last phase of a join may take
      transition-delay advanced | duration | 0s | How long the controller waits for more events before it recovers
      no-quorum-policy | select stop freeze ignore demote fence suicide | stop | What a partition without quorum does with its resources
      shutdown-lock | boolean | false | Whether the resources of a cleanly stopped node wait for its return
      shutdown-lock-limit | duration | 0 | How long a shutdown lock lasts at most
      enable-acl | boolean | false | Whether access control lists restrict the CIB
      symmetric-cluster | boolean | true | Whether a resource may run on a node that no constraint allows
      maintenance-mode | boolean | false | Whether the cluster leaves all resources alone
      start-failure-is-fatal | boolean | true | Whether one failed start bans a resource from the node
      enable-startup-probes | boolean | true | Whether a joining node is checked for running resources
      stonith-enabled advanced | boolean | true | Whether failed nodes are fenced before their resources are recovered
      stonith-action | select reboot off | reboot | What fencing does to a node
      stonith-timeout | duration | 60s | How long a fencing action may take
      have-watchdog generated | boolean | false | Whether SBD watches over the nodes
      stonith-watchdog-timeout | timeout | 0 | How long after its loss a node counts as reset by its watchdog
      stonith-max-attempts | score | 10 | How often fencing a node is tried before the cluster gives up
      concurrent-fencing deprecated | boolean | true | Whether several nodes may be fenced at once
      startup-fencing advanced | boolean | true | Whether nodes that are absent at start-up are fenced
      priority-fencing-delay | duration | 0 | How long fencing spares the node with the most important resources
      node-pending-timeout | duration | 0 | How long a member may run without Pacemaker before it is fenced
      cluster-delay | duration | 60s | The time that is allowed for messages between nodes, on top of timeouts
      load-threshold | percentage | 80% | The system load at which a node starts to slow down its actions
      node-action-limit | integer | 0 | How many actions may run at once on one node
      batch-limit | integer | 0 | How many actions may run at once in the cluster
      migration-limit | integer | -1 | How many live migrations may run at once on one node
      cluster-ipc-limit | nonnegative_integer | 500 | How many unread messages a daemon's client may have
      stop-all-resources | boolean | false | Whether every resource is kept stopped
      stop-orphan-resources | boolean | true | Whether a resource stops when it is deleted
      stop-orphan-actions | boolean | true | Whether a recurring operation is cancelled when it is deleted
      pe-error-series-max | integer | -1 | How many scheduler inputs with errors are kept
      pe-warn-series-max | integer | 5000 | How many scheduler inputs with warnings are kept
      pe-input-series-max | integer | 4000 | How many other scheduler inputs are kept
      node-health-strategy | select none migrate-on-red only-green progressive custom | none | How #health attributes affect placement
      node-health-base | score | 0 | The health score that every node starts with
      node-health-green | score | 0 | The score of the health value green
      node-health-yellow | score | 0 | The score of the health value yellow
      node-health-red | score | -INFINITY | The score of the health value red
      placement-strategy | select default utilization minimal balanced | default | How utilization affects placement
    `),
  },
  primitive: {
    name: 'primitive-meta',
    title: 'Primitive meta-attributes',
    description: 'Options that tell the cluster how to treat a resource.',
    options: table(`
      priority | score | 0 | Which resources keep running when not all of them can
      critical | boolean | true | Whether colocated resources move to keep this one running
      target-role | select Stopped Started Unpromoted Promoted | Started | The highest role that the resource may have
      is-managed | boolean | true | Whether the cluster starts and stops the resource
      maintenance | boolean | false | Whether the cluster neither manages nor monitors the resource
      resource-stickiness | score | | The score of the node on which the resource is running
      requires | select nothing quorum fencing unfencing | | What must be available before the resource may start
      migration-threshold | score | INFINITY | How many failures ban the resource from a node
      failure-timeout | duration | 0 | How long after the last failure the failures are forgotten
      multiple-active | select block stop_only stop_start stop_unexpected | stop_start | What happens when the resource is found on several nodes
      allow-migrate | boolean | | Whether the resource moves by live migration
      allow-unhealthy-nodes | boolean | false | Whether the resource may run on a node with bad health
      container-attribute-target | string | | Whether a bundled resource uses the node attributes of its host
      remote-node | string | | The name of the guest node that the resource provides
      remote-addr | string | | The address of the guest node
      remote-port | port | 3121 | The port of pacemaker-remoted on the guest node
      remote-connect-timeout | timeout | 60s | How long connecting to the guest node may take
      remote-allow-migrate | boolean | true | Whether the connection to the guest node may migrate
    `),
  },
  fencing: {
    name: 'fence-attributes',
    title: 'Fencing resource common parameters',
    description: 'Parameters that the fencer reads from every fence device, whatever its agent.',
    options: table(`
      pcmk_host_argument advanced | string | | The agent parameter that receives the target's name
      pcmk_host_map | string | | The device's ports for the nodes, as in node1:1;node2:2
      pcmk_host_list | string | | The nodes that the device can fence
      pcmk_host_check | select dynamic-list static-list status none | | How the cluster finds out which nodes the device can fence
      pcmk_delay_max | duration | 0s | The longest random delay before fencing
      pcmk_delay_base | string | 0s | A fixed delay before fencing, for all nodes or for each
      pcmk_action_limit | integer | 1 | How many actions the device may run at once
      ${FENCE_ACTIONS.join('\n')}
    `),
  },
};
