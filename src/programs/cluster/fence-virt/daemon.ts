import { lookup, readFileIfThere } from '../../../machine/files';
import type { Machine } from '../../../world/machine';

export const UNIT = 'fence_virtd.service';
export const CONFIGURATION = '/etc/fence_virt.conf';
export const DEFAULT_KEY = '/etc/cluster/fence_xvm.key';
export const DEFAULT_PORT = 1229;

/** What fence_virtd is told by its configuration. */
export interface DaemonSettings {
  readonly port: number;
  /** Bridge on which it hears its guests; null: all. */
  readonly bridge: string | null;
  readonly address: string;
  readonly keyFile: string;
}

/** Plug-ins that have to be there, by what the configuration names. */
const PLUGINS = ['multicast.so', 'virt.so'].map((name) => `/usr/lib64/fence-virt/${name}`);

/** Values by the names of their blocks: `listeners/multicast/port`. */
export function readBlocks(text: string): Map<string, string> {
  const values = new Map<string, string>();
  const open: string[] = [];
  for (const line of (text.replace(/#.*/g, '').match(/[^{};\n]*[{;\n]|}/g) ?? []).map((each) => each.trim())) {
    const block = /^(\S+)\s*\{$/.exec(line);
    const value = /^(\S+)\s*=\s*"?([^";]*)"?\s*;?$/.exec(line);
    if (block) open.push(block[1] as string);
    else if (line === '}') open.pop();
    else if (value) values.set([...open, value[1]].join('/'), value[2] as string);
  }
  return values;
}

/** Null: the daemon can't run with what is configured and installed. */
export function daemonSettings(host: Machine): DaemonSettings | null {
  const text = readFileIfThere(host, CONFIGURATION);
  if (text === undefined || PLUGINS.some((path) => !lookup(host, path))) return null;
  const values = readBlocks(text);
  if (values.get('fence_virtd/listener') !== 'multicast' || values.get('fence_virtd/backend') !== 'libvirt')
    return null;
  const own = (name: string) => values.get(`listeners/multicast/${name}`);
  const bridge = own('interface');
  return {
    port: Number(own('port') ?? DEFAULT_PORT) || DEFAULT_PORT,
    bridge: bridge === undefined || bridge === 'none' ? null : bridge,
    address: own('address') ?? '225.0.0.12',
    keyFile: own('key_file') ?? DEFAULT_KEY,
  };
}
