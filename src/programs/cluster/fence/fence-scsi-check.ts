import { profileOf } from '../../../machine/distribution/profile';
import { readFileIfThere } from '../../../machine/files';
import type { Process, Program } from '../../../shell/process';
import { harmless, optionList } from '../../kit/options';
import { program } from '../../kit/program';

const FENCED = 2;

async function isRegistered(process: Process, disk: string, key: string): Promise<boolean> {
  // This takes the unit attention that would fail the next command.
  await process.capture(['sg_turs', disk]);
  const { stdout } = await process.capture(['sg_persist', '-n', '-i', '-k', '-d', disk]);
  return stdout.split(/\s+/).includes(`0x${key}`);
}

/** A test script for the watchdog daemon. It fails once this node's key is on none of the disks that it was unfenced on. */
const keyCheck = (rebootsAtOnce: boolean): Program =>
  program({ options: optionList(harmless('-h, --help')) }, async (process, { operands: [mode, error] }) => {
    if (mode === 'repair') return Number(error) || 0;

    const { storePath } = profileOf(process.machine).fenceScsi;
    const disks = readFileIfThere(process.machine, `${storePath}.dev`)?.match(/\S+/g);
    const key = readFileIfThere(process.machine, `${storePath}.key`)?.trim();
    if (!disks || !key) {
      // A node that has just booted isn't unfenced yet, and must not reboot again.
      await process.stderr.write(
        `ERROR:root:Failed: Cannot open file "${storePath}.dev"\n\nERROR:root:No devices found\n`,
      );
      return 0;
    }

    for (const disk of disks) if (await isRegistered(process, disk, key)) return 0;
    if (rebootsAtOnce) await process.capture(['reboot', '-ff']);
    return FENCED;
  });

export const fenceScsiCheck = keyCheck(false);
export const fenceScsiCheckHardreboot = keyCheck(true);
