/** The ids of the parts that have none in the view. */
import type { Area, LockView, TargetView, VolumeView } from '../../../../../views/storage/storage-view';

export const partId = {
  target: ({ server, name }: TargetView) => `target ${server} ${name}`,
  door: ({ server, name }: TargetView, acl: string) => `acl ${server} ${name} ${acl}`,
  lun: (disk: string) => `lun ${disk}`,
  area: ({ id }: Area) => `area ${id}`,
  owner: ({ id }: Area) => `owner ${id}`,
  volume: (disk: string, { start }: VolumeView) => `volume ${disk} ${start}`,
  file: ({ id }: VolumeView, name: string) => `file ${id} ${name}`,
  mirrored: (machine: string, name: string) => `copy ${machine} ${name}`,
  key: (disk: string, machine: string) => `key ${disk} ${machine}`,
  lock: ({ volume, holder, file = '' }: LockView) => `lock ${volume} ${holder} ${file}`,
};
