import { findUser } from '../../machine/accounts';
import { FileError, lookup, makeDirectory, readFileIfThere, realPath, writeFile } from '../../machine/files';
import { type AgentBehaviour, type AgentCall, type AgentResult, OCF } from '../../pacemaker/executor/agent';
import { findDevice, isTag } from '../../storage/devices';
import { fsync } from '../../storage/fsync';
import { ioFailure } from '../../storage/io';
import { formatMountFailure, mountTree, unmountTree } from '../../storage/mount';
import { isUnder, mountsOf, mountTable } from '../../storage/mounts';
import { processesIn } from '../../storage/process-files';
import { agentLog, agentPrints } from './agent-log';
import { missingCommand } from './commands';
import { signalProcess } from './signals';
import { unixNow } from './state-file';

/** Times of the agent's runs on an idle node, in ms. */
const RUN_TIME = 70;
const START_TIME = 180;
/** Between its attempts to unmount, and between looks at a disk that doesn't answer. */
const RETRY_IN_A_SECOND = { again: 1000 };
const DONE = { rc: OCF.ok };

type Outcome = AgentResult | typeof RETRY_IN_A_SECOND;

interface Parameters {
  readonly device: string;
  readonly directory: string;
  readonly fstype: string;
  readonly options: readonly string[];
}

function parametersOf(call: AgentCall): Parameters {
  const { device = '', directory = '', fstype = '', options = '' } = call.parameters;
  return {
    device: device.replace(/^-U\s*/, 'UUID=').replace(/^-L\s*/, 'LABEL='),
    // The mount table has no slash at the end, and no symbolic links.
    directory:
      directory && lookup(call.machine, directory)
        ? realPath(call.machine, directory)
        : directory.replace(/(.)\/+$/, '$1'),
    fstype,
    options: options
      .replace(/^-o\s*/, '')
      .split(',')
      .filter((word) => word !== ''),
  };
}

function fail(call: AgentCall, reason: string, rc: number): AgentResult {
  agentPrints(call, `ocf-exit-reason:${reason}\n`);
  return { rc, reason, output: call.scratch.stderr ?? '' };
}

/** Whether the device is one that must be there as a block device. */
function needsDevice({ device, fstype, options }: Parameters): boolean {
  if (options.includes('bind') || options.includes('rbind')) return false;
  return (
    !/^(nfs4?|cifs|smbfs|glusterfs|ceph|tmpfs|overlay|none|proc|aufs)$/.test(fstype) &&
    (isTag(device) || !/^[^/]+:/.test(device))
  );
}

function deviceThere(call: AgentCall, parameters: Parameters): boolean {
  if (!needsDevice(parameters)) return true;
  const { device } = parameters;
  if (isTag(device)) return findDevice(call.machine, device) !== undefined;
  const kind = lookup(call.machine, device)?.kind;
  return kind === 'block' || kind === 'character';
}

/** File systems that the kernel knows, or has a module for. */
function kernelKnows(call: AgentCall, fstype: string): boolean {
  if (['', 'none', 'bind'].includes(fstype)) return true;
  const known = readFileIfThere(call.machine, '/proc/filesystems') ?? '';
  return (
    known.split('\n').some((line) => line.split('\t').at(-1) === fstype) ||
    /^(ext[23]|vfat|btrfs|gfs2|nfs4?|cifs|overlay|ramfs)$/.test(fstype)
  );
}

function isMounted(call: AgentCall, { directory }: Parameters): boolean {
  return mountTable(call.machine).some((mount) => mount.target === directory);
}

const isTrue = (value = '') => /^(true|yes|1|on)$/i.test(value);
const missing = ({ device }: Parameters) => `Couldn't find device [${device}]. Expected /dev/??? to exist`;

/** File systems that several nodes may have at once. */
const CLUSTER_SAFE = /^(gfs2|ocfs2|nfs4?|cifs|smbfs|glusterfs|ceph|none|overlay|tmpfs)$/;

/** These replay their journal even when they are mounted read-only. */
const JOURNALLED = /^(ext[34]|xfs)$/;

/** What every action begins with. A result: it ends there. */
function introduce(call: AgentCall, parameters: Parameters): AgentResult | undefined {
  const { device, directory, fstype, options } = parameters;
  const isLooking = call.action === 'monitor' || call.action === 'status';
  if (device === '') return fail(call, 'Please set OCF_RESKEY_device to the device to be managed', OCF.notConfigured);

  const missingMount = missingCommand(call, 'mount');
  if (missingMount) return missingMount;

  if (call.action !== 'start' && !deviceThere(call, parameters)) agentLog(call, 'WARNING', missing(parameters));
  if (directory === '' && (call.action === 'start' || !needsDevice(parameters)))
    return fail(call, 'Please specify the directory', OCF.notConfigured);
  if (isLooking) return undefined;
  agentLog(call, 'INFO', `Running ${call.action} for ${device} on ${directory}`);
  const isClone = Number(call.parameters.CRM_meta_clone_max ?? 0) > 0;
  if (
    call.action !== 'start' ||
    !isClone ||
    CLUSTER_SAFE.test(fstype) ||
    (options.includes('ro') && !JOURNALLED.test(fstype)) ||
    isTrue(call.parameters.force_clones)
  )
    return undefined;
  const refusal = fail(call, `DANGER! ${fstype} on ${device} is NOT cluster-aware!`, OCF.notConfigured);
  agentLog(call, 'ERROR', 'DO NOT RUN IT AS A CLONE!');
  agentLog(call, 'ERROR', 'Politely refusing to proceed to avoid data corruption.');
  return refusal;
}

function hasMountBelow(call: AgentCall, { directory }: Parameters): boolean {
  return mountTable(call.machine).some(({ target }) => target !== directory && isUnder(target, directory));
}

function start(call: AgentCall, parameters: Parameters): Outcome {
  const { device, directory, fstype, options } = parameters;
  if (hasMountBelow(call, parameters)) {
    agentLog(call, 'ERROR', `There is one or more mounts mounted under ${directory}.`);
    return { rc: OCF.notConfigured };
  }
  if (isMounted(call, parameters)) {
    agentLog(call, 'INFO', `Filesystem ${directory} is already mounted.`);
    return DONE;
  }
  if (!kernelKnows(call, fstype)) {
    agentPrints(call, `modprobe: FATAL: Module ${fstype} not found in directory /lib/modules/${call.machine.kernel}\n`);
    return fail(
      call,
      `Couldn't find filesystem ${fstype} in /proc/filesystems and failed to load kernel module`,
      OCF.notInstalled,
    );
  }
  if (!deviceThere(call, parameters)) return fail(call, missing(parameters), OCF.notInstalled);
  try {
    makeDirectory(call.machine, directory, { time: unixNow(call), parents: true });
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    agentLog(call, 'ERROR', `mkdir: cannot create directory '${directory}': ${error.text} `);
    return fail(call, `Couldn't find directory  [${directory}] to use as a mount point`, OCF.notInstalled);
  }
  const type = fstype === '' || fstype === 'none' ? null : fstype;
  const failure = mountTree(call.world, call.machine, { source: device, target: directory, type, options });
  if (!failure) return DONE;
  if (failure === 'blocked') return RETRY_IN_A_SECOND;
  agentPrints(call, formatMountFailure(call.machine, failure));
  return fail(call, `Couldn't mount device [${device}] as ${directory}`, OCF.error);
}

/** What is mounted below the directory, every other mount of the device, and the directory itself. */
function toUnmount({ machine }: AgentCall, { device, directory }: Parameters): string[] {
  const found = findDevice(machine, device);
  const others = [
    ...mountTable(machine)
      .filter(({ target }) => isUnder(target, directory))
      .reverse(),
    ...(found ? mountsOf(machine, found) : []),
  ];
  return [...new Set(others.map(({ target }) => target).filter((target) => target !== directory)), directory];
}

/** Unmounts; whoever works there is ended: for half of the action's time with SIGTERM, then with SIGKILL. */
function stop(given: AgentCall, parameters: Parameters): Outcome {
  if (!deviceThere(given, parameters))
    agentPrints(given, `blockdev: cannot open ${parameters.device}: No such file or directory\n`);
  if (!isMounted(given, parameters)) return DONE;
  // Here the agent's input is the list of mounts, never a terminal.
  const call = { ...given, atTerminal: false };
  const { scratch, world, machine } = call;
  const { force_unmount: force = 'true', fast_stop: fast, CRM_meta_timeout: timeout = '20000' } = call.parameters;
  const attempts = isTrue(fast) ? 6 : Number(timeout) / 1000;
  for (const target of toUnmount(call, parameters)) {
    if (scratch.target !== target) {
      agentLog(call, 'INFO', `Trying to unmount ${target}`);
      Object.assign(scratch, { target, attempt: '0' });
    }
    const attempt = Number(scratch.attempt);
    if (attempt >= attempts) return fail(call, `Couldn't unmount ${target}, giving up!`, OCF.error);
    const outcome = unmountTree(world, machine, target);
    if (outcome === 'blocked') return RETRY_IN_A_SECOND;
    // Another mount may have been hidden below it.
    if (outcome !== 'busy' && !isMounted(call, { ...parameters, directory: target })) {
      agentLog(call, 'INFO', `unmounted ${target} successfully`);
      continue;
    }
    const signal = attempt < attempts / 2 ? 'TERM' : 'KILL';
    scratch.reason = `Couldn't unmount ${target}; trying cleanup with ${signal}`;
    if (outcome === 'busy') agentPrints(call, `umount: ${target}: target is busy.\n`);
    agentPrints(call, `ocf-exit-reason:${scratch.reason}\n`);
    const users = isTrue(force) || force === 'safe' ? processesIn(machine, target) : [];
    if (users.length === 0)
      agentLog(call, 'INFO', `No processes on ${target} were signalled. force_unmount is set to '${force}'`);
    for (const pid of users) end(call, pid, signal);
    scratch.attempt = String(attempt + 1);
    return RETRY_IN_A_SECOND;
  }
  return DONE;
}

function end(call: AgentCall, pid: number, signal: 'TERM' | 'KILL'): void {
  const process = call.machine.processes[pid];
  if (!process) return;
  const user = findUser(call.machine, process.uid)?.name ?? String(process.uid);
  const since = new Date(call.world.epoch + process.startedAt).toISOString().slice(11, 16);
  const ids = [pid, process.ppid].map((id) => String(id).padStart(7)).join(' ');
  agentLog(
    call,
    'INFO',
    `sending signal ${signal} to: ${user.padEnd(8)} ${ids}  0 ${since} ${(process.tty ?? '?').padEnd(8)} S      0:00 ${process.command}`,
  );
  signalProcess(call, pid, signal);
}

/** Only the mount table is looked at, unless the check level asks to read the device (10) or to write a file through to it (20). */
function monitor(call: AgentCall, parameters: Parameters): Outcome {
  if (!isMounted(call, parameters)) return { rc: OCF.notRunning };
  const { world, machine, resource } = call;
  const { OCF_CHECK_LEVEL: level, statusfile_prefix: prefix = '.Filesystem_status/' } = call.parameters;
  if (level === '10' && needsDevice(parameters)) {
    const device = findDevice(machine, parameters.device);
    const failure = ioFailure(device && { world, machine, device }, 'read');
    if (failure)
      return failure === 'blocked'
        ? RETRY_IN_A_SECOND
        : fail(call, `Failed to read device ${parameters.device}`, OCF.error);
  }
  if (level !== '20') return DONE;
  const path = `${parameters.directory}/${prefix}${resource.id}_${machine.hostname}`;
  try {
    writeFile(machine, path, `${resource.id}\n`.padEnd(4096, '\0'), {
      time: unixNow(call),
      makeParents: true,
      as: { uid: 0, gid: 0, groups: [] },
    });
    const failure = fsync(world, machine, path);
    if (failure === undefined || failure === 'blocked') return failure ? RETRY_IN_A_SECOND : DONE;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
  }
  return fail(call, `Failed to write status file ${path}`, OCF.error);
}

function validate(call: AgentCall, { fstype }: Parameters): Outcome {
  if (!kernelKnows(call, fstype)) agentLog(call, 'INFO', `It seems we do not have ${fstype} support`);
  return DONE;
}

const ACTIONS = new Map(Object.entries({ start, stop, monitor, status: monitor, 'validate-all': validate }));

/** ocf:heartbeat:Filesystem: a file system that is mounted. */
export const filesystem: AgentBehaviour = {
  begin: ({ action }) => (action === 'start' ? START_TIME : RUN_TIME),
  finish(call) {
    const parameters = parametersOf(call);
    const refusal = call.scratch.introduced ? undefined : introduce(call, parameters);
    call.scratch.introduced = 'yes';
    return refusal ?? ACTIONS.get(call.action)?.(call, parameters) ?? { rc: OCF.unimplemented };
  },
  abandon: ({ scratch }) => scratch.reason,
};
