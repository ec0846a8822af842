/** What a resource needs of other resources and of the network, as far as its parameters tell. */
import { MIGRATION_RANGE, VIRTUAL_DOMAIN } from './virtual-domain';

/** Gives a parameter's value, or '' if it isn't set. */
type ParameterReader = (name: string) => string;

export type Need =
  /** The file system that holds a path, or the volume or mirror behind a device. */
  | { readonly kind: 'path' | 'device'; readonly path: string }
  /** A resource of another agent. With `parameter`, only one that has this value. */
  | { readonly kind: 'agent'; readonly type: string; readonly parameter?: readonly [name: string, value: string] };

const agentIf = (isNeeded: boolean, type: string): Need[] => (isNeeded ? [{ kind: 'agent', type }] : []);

const NEEDS = new Map<string, (value: ParameterReader) => Need[]>([
  [VIRTUAL_DOMAIN, (value) => [{ kind: 'path', path: value('config') }]],
  ['lvmlockd', () => [{ kind: 'agent', type: 'controld' }]],
  ['LVM-activate', (value) => agentIf(value('vg_access_mode') === 'lvmlockd', 'lvmlockd')],
  [
    'Filesystem',
    (value) => [{ kind: 'device', path: value('device') }, ...agentIf(value('fstype') === 'gfs2', 'controld')],
  ],
  [
    'iSCSILogicalUnit',
    (value) => [
      { kind: value('path').startsWith('/dev/') ? 'device' : 'path', path: value('path') },
      { kind: 'agent', type: 'iSCSITarget', parameter: ['iqn', value('target_iqn')] },
    ],
  ],
]);

/** In any other agent, these parameters name a directory that it uses. */
const DATA_PARAMETERS = ['directory', 'nfs_shared_infodir', 'datadir', 'pgdata'];

export const needsOf = (type: string, value: ParameterReader): Need[] =>
  NEEDS.get(type)?.(value) ?? DATA_PARAMETERS.map((name) => ({ kind: 'path', path: value(name) }));

export const KDUMP_PORT = 7410;

/** The ports on which an agent listens only while it acts, so that no socket shows them. Each is like `7410/udp`. */
export function transientPortsOf(type: string, value: ParameterReader): string[] {
  if (type === VIRTUAL_DOMAIN) return [MIGRATION_RANGE];
  return type === 'fence_kdump' ? [`${value('ipport') || KDUMP_PORT}/udp`] : [];
}
