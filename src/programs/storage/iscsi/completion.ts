import { NODE_FIELDS } from '../../../servers/iscsid/settings';
import type { Completer } from '../../../shell/completion';
import { OPERATIONS, OPTIONS } from './call';
import { ifaceRecords, nodeRecords } from './database';

const STARTUPS = ['all', 'automatic', 'manual'];

export const iscsiadm: Completer = ({ machine, words }) => {
  const option = OPTIONS.find(({ short, key }) => [`-${short}`, `--${key}`].includes(words.at(-2) ?? ''));
  if (option?.value !== 'required') return OPTIONS.map(({ key }) => `--${key}`);
  const records = nodeRecords(machine);
  const values: Partial<Record<typeof option.key, Iterable<string>>> = {
    mode: ['discovery', 'discoverydb', 'node', 'session', 'host', 'iface', 'fw'],
    type: ['sendtargets'],
    op: OPERATIONS,
    name: Object.keys(NODE_FIELDS),
    loginall: STARTUPS,
    logoutall: STARTUPS,
    targetname: records.map(({ target }) => target),
    portal: records.map(({ portal }) => portal.address),
    interface: ifaceRecords(machine).keys(),
  };
  return [...new Set(values[option.key])];
};
