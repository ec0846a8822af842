import { spawnSync } from 'node:child_process';
import { delimiter, join } from 'node:path';

const listIn = (variable: string | undefined) => variable?.split(delimiter).filter(Boolean) ?? [];

/** This Node, those that QUORATE_NODES lists and those on the PATH, by their versions. Unsupported ones are left out. */
export function installedNodes(): Map<string, string> {
  const nodes = new Map([[process.version, process.execPath]]);
  const onPath = listIn(process.env.PATH).map((folder) => join(folder, 'node'));
  for (const path of [...listIn(process.env.QUORATE_NODES), ...onPath]) {
    const version = spawnSync(path, ['--version'], { encoding: 'utf8' }).stdout?.trim();
    if (version && isSupported(version) && !nodes.has(version)) nodes.set(version, path);
  }
  return nodes;
}

const isSupported = (version: string) => version.localeCompare('v26', 'en', { numeric: true }) >= 0;
