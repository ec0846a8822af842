/** Derives each instance's priority and faults from the interfaces, processes, files and scripts that it tracks. */
import { plain } from '../../kernel/plain';
import { readFileIfThere } from '../../machine/files';
import { recordsOf } from '../../machine/process-records';
import { processName } from '../../machine/systemd/processes';
import type { VrrpConfig, VrrpInstance } from '../../world/keepalived';
import { holds } from './addresses';
import { isLinkUp, sourceOf } from './adverts';
import { OWNER_PRIORITY } from './config/instance';
import { enter, syncedWith } from './election';
import { type Router, say } from './router';
import { adjustmentOf, FILE_FAULT, failedTracks, isUp, tracksOf, vitalTracks } from './tracks';

const isFaulty = (router: Router, instance: VrrpInstance) =>
  failedTracks(router, instance).length > 0 || sourceOf(router, instance.config) === '';

function priorityOf(router: Router, { priority, tracks }: VrrpConfig): number {
  if (priority === OWNER_PRIORITY) return priority;
  const total = tracks.reduce((sum, track) => sum + adjustmentOf(router, track), priority);
  return Math.min(OWNER_PRIORITY - 1, Math.max(1, total));
}

/** Looks at the interfaces, processes and files, and returns the log lines for what has changed. */
function refresh(router: Router): string[] {
  const { daemon, machine } = router;
  const devices = [
    ...new Set(
      daemon.instances
        .flatMap(({ config }) => tracksOf(config))
        .flatMap(({ kind, name }) => (kind === 'interface' ? name : [])),
    ),
  ];
  const down = devices.filter((device) => !isLinkUp(router, device));
  const changes = devices
    .filter((device) => down.includes(device) !== daemon.downDevices.includes(device))
    .map((device) => `Netlink reports ${device} ${down.includes(device) ? 'down' : 'up'}`);
  if (changes.length > 0) daemon.downDevices = down;
  for (const tracked of daemon.processes) {
    const running = recordsOf(plain(machine.processes)).filter(
      (record) => (tracked.matchesFullCommand ? record.command.split(' ')[0] : processName(record)) === tracked.command,
    );
    if (tracked.isUp === running.length >= tracked.quorum) continue;
    tracked.isUp = !tracked.isUp;
    changes.push(`Quorum ${tracked.isUp ? 'gained' : 'lost'} for tracked process ${tracked.name}`);
  }
  for (const file of daemon.files ?? [])
    file.value = Number(/^\s*[-+]?\d{1,10}/.exec(readFileIfThere(machine, file.path) ?? '')?.[0]) || 0;
  return changes;
}

/** `isLoading` says that the configuration has just been read. */
export function applyTracking(router: Router, isLoading = false): void {
  const { instances } = router.daemon;
  const wereFaulty = instances.filter((instance) => isFaulty(router, instance));
  for (const change of refresh(router)) if (!isLoading) say(router, change);
  // The instance that recovers leads its sync group.
  for (const instance of new Set([...wereFaulty, ...instances])) {
    const { name, config, state } = instance;
    const priority = priorityOf(router, config);
    if (priority !== instance.priority)
      say(router, `(${name}) Changing effective priority from ${instance.priority} to ${priority}`);
    instance.priority = priority;
    if (state === 'INIT') leaveInit(router, instance, isLoading);
    else if (state === 'FAULT') {
      if (isReady(router, instance)) enter(router, instance, 'BACKUP');
    } else if (isFaulty(router, instance)) enter(router, instance, 'FAULT');
    else if (
      state === 'MASTER' &&
      config.addresses.some((address) => address.device !== 'lo' && !holds(router, address))
    )
      enter(router, instance, 'BACKUP');
  }
}

const isReady = (router: Router, instance: VrrpInstance) =>
  syncedWith(router, instance).every(
    (each) => !isFaulty(router, each) && vitalTracks(each).every((track) => isUp(router, track) !== null),
  );

function leaveInit(router: Router, instance: VrrpInstance, isLoading: boolean): void {
  const { source } = instance.config;
  if (source !== null && sourceOf(router, instance.config) === '') {
    say(router, `bind unicast_src ${source} failed 99 - Cannot assign requested address`);
    say(router, `(${instance.name}): entering FAULT state (src address not configured)`);
    enter(router, instance, 'FAULT');
  } else if (isFaulty(router, instance)) {
    for (const { kind, name } of failedTracks(router, instance)) {
      if (kind === 'interface') say(router, `(${instance.name}): entering FAULT state (interface ${name} down)`);
      if (kind === 'file')
        say(router, `(${instance.name}): entering FAULT state (tracked file ${name} has status ${FILE_FAULT})`);
      if (kind === 'process')
        say(router, `(${instance.name}) entering FAULT state (tracked process ${name} quorum not achieved)`);
    }
    enter(router, instance, 'FAULT', isLoading ? 'entering FAULT state' : null);
  } else if (isReady(router, instance)) {
    if (instance.priority === OWNER_PRIORITY) enter(router, instance, 'MASTER');
    else enter(router, instance, 'BACKUP', `Entering BACKUP STATE${isLoading ? ' (init)' : ''}`);
  }
}
