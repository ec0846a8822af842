import type { UsageScreen } from '../types';

export const property: UsageScreen = {
  title: 'Usage: pcs property [commands]...',
  about: 'Manage cluster-wide properties.',
  gap: true,
  entries: [
    [
      ['[config [<property> | --all | --defaults]] | [--all | --defaults]'],
      'List properties that are set; --defaults: the defaults; --all: both.',
    ],
    [
      ['set <property>=[<value>] ... [--force]'],
      'Set properties; an empty value removes one. --force allows unknown ones.',
    ],
    [['unset <property> ...'], 'Remove properties.'],
  ],
};
