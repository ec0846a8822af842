import { entryOf } from '../../kernel/records';
import { readFileIfThere } from '../../machine/files';
import { loadOf } from '../../machine/load-average';
import { type AgentBehaviour, type AgentCall, OCF } from '../../pacemaker/executor/agent';
import { releaseOf } from '../../pacemaker/release/profile';
import { mountOf, mountTable } from '../../storage/mounts';
import { usage } from '../../storage/space';
import { LenientRegExp } from '../../text/regex/bounded-regexp';
import { publish } from './publish';
import { readState, removeState, touchState } from './state-file';

const RUN_TIME = 50;

/** An agent whose resource is a state file, and whose work is to keep node attributes while the file is there. */
interface AttributeKeeper {
  stateFile(call: AgentCall): string;
  /** Attributes at a start and at each monitor; null removes one. */
  active(call: AgentCall): Readonly<Record<string, string | null>>;
  /** Attributes after a stop. Health attributes stay, or a node would turn healthy by banning its own health agent. */
  inactive?(call: AgentCall): Readonly<Record<string, string | null>>;
  dampening?(call: AgentCall): string | undefined;
  /** Whether a start succeeds without its state file, so that only the next monitor fails. */
  readonly ignoresFailedWrite?: boolean;
  /** Whether `validate-all` passes. The other actions don't ask. */
  isValid(call: AgentCall): boolean;
}

function publishAll(call: AgentCall, attributes: Readonly<Record<string, string | null>>, dampening?: string): void {
  for (const [name, value] of Object.entries(attributes)) publish(call, name, value, dampening);
}

function keeping(keeper: AttributeKeeper): AgentBehaviour {
  return {
    begin: () => RUN_TIME,
    finish(call) {
      const file = keeper.stateFile(call);
      switch (call.action) {
        case 'start':
        case 'migrate_from':
          if (!touchState(call, file) && !keeper.ignoresFailedWrite) return { rc: OCF.error };
          publishAll(call, keeper.active(call), keeper.dampening?.(call));
          return { rc: OCF.ok };
        case 'stop':
        case 'migrate_to':
          removeState(call, file);
          publishAll(call, keeper.inactive?.(call) ?? {});
          return { rc: OCF.ok };
        case 'monitor':
        case 'status':
          if (readState(call, file) === undefined) return { rc: OCF.notRunning };
          publishAll(call, keeper.active(call), keeper.dampening?.(call));
          return { rc: OCF.ok };
        case 'reload':
        case 'reload-agent':
          return { rc: OCF.ok };
        case 'validate-all':
          return { rc: keeper.isValid(call) ? OCF.ok : OCF.notConfigured };
        default:
          return { rc: OCF.unimplemented };
      }
    },
  };
}

const hasNumericLimits = ({ parameters: { red_limit = '', yellow_limit = '' } }: AgentCall) =>
  [red_limit, yellow_limit].every((limit) => /^\d*$/.test(limit));

/** A machine that nothing loads is idle to this percentage. */
const IDLE_PERCENT = 97;

/** ocf:pacemaker:HealthCPU: green, yellow or red by the idle time of the processors. */
export const healthCpu = keeping({
  stateFile: (call) => call.parameters.state ?? `/var/run/health-cpu-${call.resource.id}.state`,
  isValid: hasNumericLimits,
  active(call) {
    const limit = (name: string, usual: number) => Number(entryOf(call.parameters, name) ?? usual);
    const idle = Math.max(0, IDLE_PERCENT - (100 * (call.machine.load ?? 0)) / call.machine.cpus);
    const red = idle < limit('red_limit', 10);
    const yellow = idle < limit('yellow_limit', 50);
    return { '#health-cpu': red ? 'red' : yellow ? 'yellow' : 'green' };
  },
});

/** A machine with a slow disk waits for it this percentage of the time, and any other not at all. */
const SLOW_DISK_WAIT = 40;

/** ocf:pacemaker:HealthIOWait: green, yellow or red by the time that the processors wait for disks. */
export const healthIoWait = keeping({
  stateFile: (call) => call.parameters.state ?? `/var/run/health-iowait-${call.resource.id}.state`,
  isValid: hasNumericLimits,
  active({ machine, parameters }) {
    const wait = machine.diskDelayMs ? SLOW_DISK_WAIT : 0;
    const red = wait > Number(parameters.red_limit ?? 15);
    const yellow = wait > Number(parameters.yellow_limit ?? 10);
    return { '#health-iowait': red ? 'red' : yellow ? 'yellow' : 'green' };
  },
});

/** ocf:pacemaker:SysInfo: facts about the node. */
export const sysInfo = keeping({
  stateFile: (call) => call.parameters.pidfile ?? `/var/run/SysInfo-${call.resource.id}`,
  active: (call) => ({ ...systemFacts(call), ...diskHealth(call) }),
  dampening: (call) => call.parameters.delay,
  ignoresFailedWrite: true,
  // As recorded, Pacemaker 2.1's agent takes a missing limit for a wrong one.
  isValid: ({ world, resource, parameters }) =>
    resource.provider !== 'pacemaker' || releaseOf(world).agents !== undefined || Boolean(parameters.min_disk_free),
  inactive: (call) => Object.fromEntries(Object.keys(systemFacts(call)).map((name) => [name, null])),
});

/** The recorded agents give memory in MiB, rounded up to a multiple of this. */
const MEMORY_STEP = 50;

/** A field of /proc/meminfo. */
function memoryOf(call: AgentCall, field: string): string {
  const memory = readFileIfThere(call.machine, '/proc/meminfo') ?? '';
  const mebibytes = Number(new LenientRegExp(`^${field}:\\s+(\\d+)`, 'm').exec(memory)?.[1] ?? 0) / 1024;

  return String(Math.ceil(mebibytes / MEMORY_STEP) * MEMORY_STEP);
}

function systemFacts(call: AgentCall): Record<string, string> {
  const { machine } = call;
  const cpu = readFileIfThere(machine, '/proc/cpuinfo') ?? '';
  const facts: Record<string, string> = {
    arch: 'x86_64',
    cpu_cores: String(machine.cpus),
    cpu_info: /^model name\s*: (.*)$/m.exec(cpu)?.[1] ?? '',
    cpu_load: loadOf(call.world, machine).toFixed(2),
    cpu_speed: String(Math.round(Number(/^cpu MHz\s*: (.*)$/m.exec(cpu)?.[1] ?? 0) * 2)),
    free_swap: '0',
    os: `Linux-${machine.kernel}`,
    ram_free: memoryOf(call, 'MemFree'),
    ram_total: memoryOf(call, 'MemTotal'),
  };
  for (const [path, free] of freeSpace(call))
    facts[`${path === '/' ? 'root' : path.slice(1).replaceAll('/', '_')}_free`] = String(
      Math.floor(free / unitOf(call)),
    );
  return facts;
}

/** Bytes of a unit from B to P. */
function unitOf({ parameters }: AgentCall, letter = parameters.disk_unit || 'G'): number {
  return 1024 ** Math.max(0, 'BKMGTP'.indexOf(letter.toUpperCase()));
}

/** A container has no disk of its own, and sees the free space of its host's. */
const HOST_FREE_BYTES = 20 * 2 ** 30;

function freeSpace({ machine, parameters }: AgentCall): [path: string, bytes: number][] {
  const mounts = mountTable(machine);
  return ['/', ...(parameters.disks?.match(/\S+/g) ?? [])].flatMap((path) => {
    const mount = mountOf(mounts, path);
    if (mount?.type === 'overlay') return [[path, HOST_FREE_BYTES]];

    const space = mount && usage(machine, mounts, mount);
    return space ? [[path, Math.max(0, space.available)]] : [];
  });
}

function diskHealth(call: AgentCall): Record<string, string> {
  const [, amount, letter] = /^(\d+)([bkmgtp])?/i.exec(call.parameters.min_disk_free ?? '') ?? [];
  if (amount === undefined) return {};
  const isShort = freeSpace(call).some(([, free]) => free < Number(amount) * unitOf(call, letter));
  return { '#health_disk': isShort ? 'red' : 'green' };
}
