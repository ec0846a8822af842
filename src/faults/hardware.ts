/** Hardware that dies. Only a disaster's copy has these faults, so they have no place in the fault menu or in a script. */
import { record } from '../kernel/history';
import { entryOf } from '../kernel/records';
import { setPowerCord } from '../machine/mains';
import { deviceNamed } from '../storage/devices';
import type { World } from '../world/world';

/** Makes every request to a disk fail, on each machine that has it. False if it is no such disk. */
export function breakDisk(world: World, name: string, device: string): boolean {
  const machine = entryOf(world.machines, name);
  const backing = machine && deviceNamed(machine, device)?.backing;
  if (backing?.driver !== 'file') return false;

  world.deadDisks = [...(world.deadDisks ?? []), backing.path];
  record(world, 'fault.disk', name, { action: 'dead' });
  return true;
}

/** A dead PDU neither feeds its outlets nor answers on the network. */
export function setPduDead(world: World, address: string, isDead: boolean): void {
  const pdu = world.rack?.pdus.find((each) => each.address === address);
  if (!pdu) return;

  if (isDead) pdu.isDead = true;
  else delete pdu.isDead;

  for (const { machine } of pdu.outlets) {
    if (machine === '') continue;

    record(world, 'fault.cord', machine, { pdu: address, plugged: !isDead });
    setPowerCord(world, machine, address, !isDead);
  }
}
