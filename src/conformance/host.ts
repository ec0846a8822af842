import { startWorld } from '../lab/worlds/worlds';
import type { ConformanceOptions, ConformanceResult } from './recording';
import { recordedFiles, replaySessions } from './steps';

/** These recordings were made concurrently on one SAN, so each sees what the others left on the disks. */
const ON_THE_SAN = /^(iscsi_|reservations_|lvm_|dlm_|filesystems|gfs2_|drbd)/;

/** Replays the recordings of storage and host tools: those of the SAN in one world, each of the others in a world of its own. */
export function runHostConformance(data: string, options: ConformanceOptions = {}): Promise<ConformanceResult> {
  const world = () => startWorld('hosts', 1);
  const files = recordedFiles(data);
  const san = { files: files.filter((file) => ON_THE_SAN.test(file)), world, isTimed: true };
  const others = files
    .filter((file) => !ON_THE_SAN.test(file))
    .map((file) => ({
      files: [file],
      world: file.startsWith('virsh') ? () => startWorld('kvmhost', 1) : world,
      isTimed: false,
    }));
  return replaySessions('host', data, [san, ...others], options);
}
