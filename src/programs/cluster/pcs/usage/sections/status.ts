import type { UsageScreen } from '../types';

export const status: UsageScreen = {
  title: 'Usage: pcs status [commands]...',
  about: 'Show the state of the cluster.',
  gap: false,
  entries: [
    [
      ['[status] [--full] [--hide-inactive]'],
      'Show cluster, nodes, resources and daemons. --full shows more, --hide-inactive leaves stopped resources out.',
    ],
    [
      ['resources [<resource id | tag id>] [node=<node>] [--hide-inactive]'],
      'Show resources, those of a tag, or those on a node.',
    ],
    [['cluster'], 'Show the state of the cluster in short.'],
    [['corosync'], 'Show members as corosync sees them.'],
    [['quorum'], 'Show quorum.'],
    [['qdevice <device model> [--full] [<cluster name>]'], 'Show the state of a quorum device provider.'],
    [['booth'], 'Show the state of booth.'],
    [
      ['nodes [corosync | both | config]'],
      'Show nodes as pacemaker (or corosync, or both) sees them, or as configured.',
    ],
    [['pcsd [<node>]...'], "Show which hosts' pcsd can be reached."],
    [['xml'], 'Show the state as XML (crm_mon -r -1 -X).'],
  ],
};
