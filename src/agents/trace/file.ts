/** The files that `trace_ra` asks for. An agent that can't write its trace does its work all the same. */
import { suppress } from '../../kernel/expected-errors';
import { FileError, peekInode, removeFileIfThere, writeFile } from '../../machine/files';
import { strftime } from '../../machine/strftime';
import type { AgentCall } from '../../pacemaker/executor/agent';
import { ocfEnvironment } from '../ocf/script';

const TRACES = '/var/lib/heartbeat/trace_ra';
/** A world is saved whole, so only the newest traces of each action are kept. */
const TRACES_PER_ACTION = 10;

type Place = Pick<AgentCall, 'world' | 'machine'>;

export const wantsTraceFile = (parameters: AgentCall['parameters']): boolean =>
  /^(yes|true|1|on)$/i.test(parameters.trace_ra ?? '');

/** Begins a run's file with the agent's environment, and gives its path. */
export function createTraceFile(call: Place & Pick<AgentCall, 'resource' | 'action' | 'parameters'>): string {
  const { world, machine, resource, action, parameters } = call;
  const time = world.epoch + world.now;
  const folder = `${parameters.trace_dir || TRACES}/${resource.type}`;
  const prefix = `${resource.id}.${action}.`;
  const path = parameters.trace_file || `${folder}/${prefix}${strftime('%F.%T', time)}`;
  const environment = Object.entries(ocfEnvironment(resource, parameters)).map(([name, value]) => `${name}=${value}\n`);

  suppress(FileError, () => {
    writeFile(machine, path, `+ printenv\n${environment.sort().join('')}`, { time, makeParents: true });

    const traces = peekInode(machine, folder);
    const names = traces?.kind === 'directory' ? Object.keys(traces.entries) : [];
    const own = names.filter((name) => name.startsWith(prefix)).sort();
    for (const name of own.slice(0, -TRACES_PER_ACTION)) removeFileIfThere(machine, `${folder}/${name}`, time);
  });

  return path;
}

export function appendToTraceFile({ world, machine }: Place, path: string, text: string): void {
  suppress(FileError, () => writeFile(machine, path, text, { time: world.epoch + world.now, append: true }));
}
