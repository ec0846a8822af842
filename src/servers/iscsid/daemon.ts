import { changedMachines } from '../../kernel/changed-machines';
import { type EventHandlers, schedule } from '../../kernel/events';
import type { Reaction } from '../../kernel/kernel';
import { entryOf } from '../../kernel/records';
import { profileOf } from '../../machine/distribution/profile';
import { exists, readFileIfThere } from '../../machine/files';
import { logTo } from '../../machine/log';
import { loadModule } from '../../machine/modules';
import type { ServiceBehaviour } from '../../machine/service';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { detach, revalidate, scan } from './disks';
import { changed, holdSocket, review, timers } from './session';
import { CONFIG_FILE, configuredName, NAME_FILE } from './settings';
import { type Held, openInitiator, say, sessionsOf, withSession } from './state';
import { showSession } from './sysfs';

declare module '../../kernel/events' {
  interface EventMap {
    /** A target has changed, or an iscsid has started: sessions may have ended, or may come back. */
    'iscsi.review': Record<string, never>;
    'iscsi.forked': { machine: string; pid: number };
  }
}

const START_MS = 20;

const reviewSoon = (world: World) => schedule(world, 0, 'iscsi.review', {}, { key: 'iscsi.review' });

function fileProblem(machine: Machine): string | undefined {
  const names = readFileIfThere(machine, NAME_FILE);
  if (!exists(machine, CONFIG_FILE)) return `configuration file ${CONFIG_FILE} is missing!`;
  if (names === undefined) return `InitiatorName file ${NAME_FILE} is missing!`;

  // Debian's check also refuses a name that begins with t or n, such as node1.
  return /^InitiatorName=[^\stn]/m.test(names) ? undefined : `${NAME_FILE} does not contain a valid InitiatorName.`;
}

export const iscsid: ServiceBehaviour = {
  start(world, machine, pid) {
    const problem = profileOf(machine).iscsi.checksFiles && fileProblem(machine);
    if (problem) {
      for (const message of [
        `Error: ${problem}`,
        'The iSCSI driver has not been correctly installed and cannot start.',
      ])
        logTo(world, machine, { identifier: 'startup-checks.sh', pid, unit: 'iscsid.service', message });
      return { kind: 'failed', status: 1, after: START_MS };
    }

    const name = configuredName(machine);
    openInitiator(machine).daemon = { pid, name };
    loadModule(world, machine, 'iscsi_tcp');
    if (profileOf(machine).iscsi.daemonForks) {
      say({ world, machine }, `iSCSI logger with pid=${pid + 1} started!`);
      schedule(world, START_MS + 1, 'iscsi.forked', { machine: machine.name, pid }, { machine: machine.name });
    }
    if (name === '')
      say(
        { world, machine },
        `Warning: InitiatorName file ${NAME_FILE} does not exist or does not contain a properly formatted InitiatorName.`,
      );
    for (const session of sessionsOf(machine)) holdSocket(machine, session);
    reviewSoon(world);
    return { kind: 'starting', readyAfter: START_MS };
  },
  stop: () => 20,
  suspended: reviewSoon,
  ended(_world, machine) {
    delete machine.iscsi?.daemon;
  },
  children: (machine) => (profileOf(machine).iscsi.daemonForks ? ['/sbin/iscsid'] : []),
};

export const targetWatcher: Reaction = {
  concerns(before, after) {
    return changedMachines(before, after).some(({ old, now }) => now.lio?.targets !== old?.lio?.targets);
  },
  react(world, before) {
    // A world without an initiator must come out the same whether or not another one has had this code loaded.
    if (Object.values(before.machines).some(({ iscsi }) => iscsi)) reviewSoon(world);
  },
};

/** Does what was written to a file under /sys, if that is one of this session's. */
function obey(held: Held, path: string, text: string): void {
  const { session } = held;
  const lun = /^[-0] [-0] (-|\d+)$/.exec(text)?.[1];
  if (lun && path === `/sys/class/scsi_host/host${session.host}/scan`)
    scan(held, lun === '-' ? undefined : Number(lun));
  if (path === `/sys/class/iscsi_session/session${session.sid}/recovery_tmo` && /^\d+$/.test(text)) {
    session.settings['node.session.timeo.replacement_timeout'] = text;
    showSession(held);
  }
  const disk = session.disks.find(({ device }) => path.startsWith(`/sys/block/${device}/device/`));
  if (!disk) return;
  if (path.endsWith('/delete')) detach(held, [disk]);
  else if (path.endsWith('/rescan')) revalidate(held, disk);
  else if (text === 'offline') disk.offline = true;
  else if (text === 'running') delete disk.offline;
  showSession(held);
  changed(held);
}

export const handlers: EventHandlers = {
  'connectivity.changed': review,
  'iscsi.review': review,
  'iscsi.forked': (world, { machine, pid }) =>
    say({ world, machine: entryOf(world.machines, machine) as Machine }, `iSCSI daemon with pid=${pid} started!`),
  'iscsi.timer': (world, { machine, sid, timer }) => withSession(world, machine, sid, timers[timer]),
  // Heard by multipathd, in a world that has one.
  'iscsi.changed': () => {},
  'kernel.told'(world, { machine, path, text }) {
    for (const { sid } of sessionsOf(entryOf(world.machines, machine) as Machine))
      withSession(world, machine, sid, (held) => obey(held, path, text.trim()));
  },
};
