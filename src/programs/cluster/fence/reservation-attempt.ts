/** What fence_scsi and fence_mpath need of their disks. They work through programs, which a trace cannot run. */
import { entryOf } from '../../../kernel/records';
import { type Attempt, type Copy, tracePassed, traceRefused, untraced } from '../../../kernel/trace';
import { normalizePath } from '../../../machine/files';
import { unitAt } from '../../../servers/iscsid/driver';
import { samePath } from '../../../servers/lio/reservations';
import { findDevice } from '../../../storage/devices';
import type { Place } from '../../../storage/io';
import type { BlockDevice } from '../../../world/storage';
import { allowsKeys, configuredKey } from '../../storage/dm-multipath/reservation-key';
import type { Settings } from './settings';

interface Request {
  readonly tool: 'sg_persist' | 'mpathpersist';
  readonly settings: Settings;
  /** The key of the node to fence or unfence. */
  readonly key: string;
}

export const reservationAttempt = (request: Request, disks: readonly string[], cwd: string): Attempt => ({
  kind: request.settings.get('action') === 'on' ? 'unfencing' : 'fencing',
  target: request.settings.get('plug') || disks.join(', '),
  repeat: (copy) => disks.every((disk) => isAccepted(copy, request, normalizePath(disk, cwd))),
});

/** What answers on each of a device's iSCSI paths. */
function answersAt({ world, machine }: Copy, device: BlockDevice) {
  const paths =
    device.type === 'mpath' ? device.below.flatMap((name) => entryOf(machine.devices, name) ?? []) : [device];
  return paths
    .filter(({ backing }) => backing.driver === 'iscsi')
    .map((path) => untraced(() => unitAt({ world, machine, device: path } as Place<'iscsi'>)));
}

function isAccepted(copy: Copy, { tool, settings, key }: Request, disk: string): boolean {
  const { name } = copy.machine;
  const device = findDevice(copy.machine, disk);
  if (!device) return traceRefused('device.missing', name, disk);
  if (tool === 'mpathpersist' && device.type !== 'mpath') return traceRefused('device.not-multipath', name, disk);

  const answers = answersAt(copy, device);
  const units = answers.filter((answer) => typeof answer !== 'string');
  if (answers.length > 0 && units.length === 0) return traceRefused('device.io', name, disk);
  tracePassed('device', name);
  // A partition or a volume may pass the command on to its disk.
  if (!units[0]) return device.type !== 'disk' || traceRefused('reservation.unsupported', name, disk);

  const { registrations } = units[0].backstore.reservations;
  const isRegistered = registrations.some((each) => each.key === key);
  const action = settings.get('action');
  if (action === 'on' && tool === 'mpathpersist' && !isRegistered)
    return (
      allowsKeys(configuredKey(copy.machine, device), [key]) || traceRefused('reservation.other-key', name, disk, key)
    );
  if (action !== 'off' || !isRegistered) return true;

  const own = registrations.find((each) => units.some(({ session }) => samePath(each, session)));
  if (!own) return traceRefused('reservation.unregistered', name, disk, tool);
  return tool === 'mpathpersist' || own.key !== key || traceRefused('reservation.own-key', name, disk, key);
}
