import { type Verb, type Verbs, verbTable } from '../../../kit/verbs';
import { checkpointCommands, filterCommands, secretCommands } from './absent-objects';
import { capabilityCommands } from './capabilities';
import type { Command, Commands } from './command';
import { counterCommands } from './counters';
import { definitionCommands } from './definitions';
import { deviceCommands } from './devices';
import { guestAgentCommands } from './guest-agent';
import { hostCommands, interfaceCommands } from './host';
import { hostResourceCommands } from './host-resources';
import { jobCommands } from './jobs';
import { migrationCommands } from './migration';
import { monitorCommands, queryCommands } from './monitor';
import { networkCommands } from './networks';
import { poolCommands } from './pools';
import { powerCommands } from './power';
import { processorCommands } from './processors';
import { qemuMonitorCommands } from './qemu-monitor';
import { snapshotCommands } from './snapshots';
import { stateFileCommands } from './state-files';
import { statisticsCommands } from './statistics';
import { tuningCommands } from './tuning';
import { volumeCommands } from './volumes';

/** Commands of one kind, as `virsh help` lists them. Those without `run` are the shell's own, and need no hypervisor. */
export interface Group {
  readonly title: string;
  readonly keyword: string;
  readonly verbs: Verbs<Verb<Command | null>>;
}

function group(title: string, keyword: string, ...tables: readonly (Commands | Record<string, null>)[]): Group {
  const entries = tables.flatMap((table) => Object.entries<Command | null>(table)).sort(([a], [b]) => (a < b ? -1 : 1));
  return { title, keyword, verbs: verbTable(Object.fromEntries(entries)) };
}

export const groups: readonly Group[] = [
  group(
    'Domain Management',
    'domain',
    powerCommands,
    definitionCommands,
    deviceCommands,
    queryCommands,
    migrationCommands,
    stateFileCommands,
    jobCommands,
    processorCommands,
    tuningCommands,
    guestAgentCommands,
    qemuMonitorCommands,
  ),
  group('Domain Monitoring', 'monitor', monitorCommands, statisticsCommands, counterCommands),
  group('Host and Hypervisor', 'host', hostCommands, hostResourceCommands, capabilityCommands),
  group('Checkpoint', 'checkpoint', checkpointCommands),
  group('Interface', 'interface', interfaceCommands),
  group('Network Filter', 'filter', filterCommands),
  group('Networking', 'network', networkCommands),
  group('Secret', 'secret', secretCommands),
  group('Snapshot', 'snapshot', snapshotCommands),
  group('Storage Pool', 'pool', poolCommands),
  group('Storage Volume', 'volume', volumeCommands),
  group('Virsh itself', 'virsh', {
    'cd [--dir <string>]  Go to another directory': null,
    'connect [--name <string>] [--readonly]  Turn to another hypervisor': null,
    'echo [[--string] <string>]...  Print words': null,
    'exit  Leave virsh': null,
    'help [--command <string>]  Explain a command or a group of them': null,
    'pwd  Show the directory': null,
    'quit  Leave virsh': null,
  }),
];

/** Every command by name. */
export const commands: Group['verbs'] = Object.assign({}, ...groups.map(({ verbs }) => verbs));
