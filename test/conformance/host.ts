import type { ConformanceResult } from './recording';
import { recordedFiles, replaySittings } from './steps';
import { namedWorld } from './worlds';

/** These were recorded side by side on one SAN: each finds on the disks what the others left. */
const ON_THE_SAN = /^(iscsi_|reservations_|lvm_|dlm_|filesystems|gfs2_|drbd)/;

/** Replays the recordings of storage and host tools: those of the SAN in one world, each of the others in a world of its own. */
export function runHostConformance(data: string, options: { filter?: string } = {}): Promise<ConformanceResult> {
  const world = () => namedWorld('hosts', 1);
  const files = recordedFiles(data);
  const san = { files: files.filter((file) => ON_THE_SAN.test(file)), world, isTimed: true };
  const others = files
    .filter((file) => !ON_THE_SAN.test(file))
    .map((file) => ({
      files: [file],
      world: file.startsWith('virsh') ? () => namedWorld('kvmhost', 1) : world,
      isTimed: false,
    }));
  return replaySittings('host', data, [san, ...others], options.filter);
}
