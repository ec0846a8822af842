import type { Process } from '../../../shell/process';
import type { MapDevice } from './maps';
import { topology } from './topology';

export const drawn = ({ world, machine }: Process, maps: readonly MapDevice[], checks = true) =>
  maps.map((device) => topology({ world, machine, device }, checks)).join('');
