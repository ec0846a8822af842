import type { UsageScreen } from '../types';

export const node: UsageScreen = {
  title: 'Usage: pcs node <command>',
  about: 'Manage the nodes of the cluster.',
  gap: true,
  entries: [
    [
      ['attribute [[<node>] [--name <name>] | <node> <name>=<value> ...]'],
      'Show or set attributes of nodes; an empty value removes one.',
    ],
    [
      ['maintenance [--all | <node>...] [--wait[=n]]'],
      'Put nodes into maintenance mode: resources there are left alone.',
    ],
    [['unmaintenance [--all | <node>...] [--wait[=n]]'], 'End maintenance mode.'],
    [['standby [--all | <node>...] [--wait[=n]]'], 'Put nodes into standby: they run no resources.'],
    [['unstandby [--all | <node>...] [--wait[=n]]'], 'End standby.'],
    [
      ['utilization [[<node>] [--name <name>] | <node> <name>=<value> ...]'],
      'Show or set capacities of nodes (whole numbers).',
    ],
  ],
};
