import { FileError, readFileIfThere, writeFile } from '../../machine/files';
import { kernelLog } from '../../machine/log';
import type { Backstore, Reservations } from '../../world/lio';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { settingsOf } from './settings';
import { configDirectory } from './state';

const pathOf = (machine: Machine, serial: string) => `${configDirectory(machine)}/pr/aptpl_${serial}`;

/** Writes down the keys that are to persist through a loss of power, or that none are. False: the file can't be written. */
export function saveReservations(world: World, machine: Machine, { serial, reservations }: Backstore): boolean {
  const entries = (reservations.persistent ? reservations.registrations : []).map((each, index) =>
    [
      `PR_REG_START: ${index}`,
      'initiator_fabric=iSCSI',
      `initiator_node=${each.initiator}`,
      `initiator_sid=${each.isid}`,
      `sa_res_key=${BigInt(`0x${each.key}`)}`,
      each.holder ? `res_holder=1\nres_type=0${reservations.type}` : 'res_holder=0',
      'target_fabric=iSCSI',
      `target_node=${each.target}`,
      `tpgt=${each.tag}`,
      `PR_REG_END: ${index}\n`,
    ].join('\n'),
  );
  const path = pathOf(machine, serial);
  try {
    writeFile(machine, path, entries.join('') || 'No Registrations or Reservations\n', {
      time: world.epoch + world.now,
      mode: 0o600,
    });
    return true;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    kernelLog(world, machine.name, `filp_open(${path}) for APTPL metadata failed`, 3);
    return false;
  }
}

/** What a disk of this serial number begins with. */
export function savedReservations(machine: Machine, serial: string): Reservations {
  const reservations: Reservations = { generation: 0, registrations: [] };
  for (const entry of (readFileIfThere(machine, pathOf(machine, serial)) ?? '').split('PR_REG_START').slice(1)) {
    const {
      initiator_node: initiator,
      initiator_sid: isid,
      target_node: target,
      sa_res_key: key = '',
      tpgt,
      res_type,
    } = settingsOf(entry);
    if (!initiator || !isid || !target || !/^\d+$/.test(key)) continue;
    const type = Number(res_type);
    reservations.registrations.push({
      initiator,
      isid,
      target,
      tag: Number(tpgt) || 1,
      key: BigInt(key).toString(16),
      ...(type > 0 && { holder: true }),
    });
    reservations.persistent = true;
    if (type > 0) reservations.type = type;
  }
  return reservations;
}
