// Records the scenarios of test/recordings/san in one guest, which is both the target and its initiator.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SanScenario } from '../../../test/conformance/san-scenario';
import { sleep } from '../processes';
import type { Workspace } from '../workspace';
import { bootGuest, emptyDrive, type RunInGuest } from './guest';

const DISK_BYTES = 1024 ** 3;
const STEP_LIMIT_SECONDS = 180;

export async function recordSan(workspace: Workspace, scenarios: readonly SanScenario[]): Promise<void> {
  const guest = await bootGuest(workspace, 'node1.example.com', createDisks(workspace.scratch));
  const run: RunInGuest = async (command) => {
    const result = await guest(command, { limit: STEP_LIMIT_SECONDS });
    // Under emulation, udev would still be busy with one step's devices during the next.
    await guest('[ ! -e /run/udev/queue ] || udevadm settle --timeout 60');
    return result;
  };

  for (const scenario of scenarios) {
    // One bad start must not cost the other recordings of a long run.
    if (!(await reachStart(run, scenario))) continue;

    const lines: object[] = [{ start: scenario.start }];
    for (const step of scenario.steps) {
      if (step.cmd === undefined) {
        await sleep(step.wait ?? 0);
        lines.push(step);
        continue;
      }
      const { stdout, stderr, rc } = await run(step.cmd);
      lines.push({ ...step, stdout, stderr, rc });
      console.log(`${scenario.name}:${lines.length} [${rc}] ${step.cmd.slice(-120)}`);
    }
    const text = lines.map((line) => `${JSON.stringify(line)}\n`).join('');
    writeFileSync(join(workspace.output, `${scenario.name}.jsonl`), text);
  }
}

/** The target's disks vdb to vdd, and an sda, so that the first LUN is sdb as on a simulated node. */
function createDisks(scratch: string): string[] {
  const virtio = ['vdb', 'vdc', 'vdd'].flatMap((id) => ['-drive', `${emptyDrive(scratch, id, DISK_BYTES)},if=virtio`]);
  const scsi = ['-drive', `${emptyDrive(scratch, 'sda', DISK_BYTES)},if=none`];
  return [...virtio, ...scsi, '-device', 'virtio-scsi-pci', '-device', 'scsi-hd,drive=sda'];
}

async function reachStart(run: RunInGuest, { name, realSetup }: SanScenario): Promise<boolean> {
  const reset = readFileSync(new URL('reset-san.sh', import.meta.url), 'utf8');
  const commands = realSetup.map((line) => line.replace(/^wait#/, 'sleep').replace(/^\w+# /, ''));
  for (const command of [reset, ...commands]) {
    const { rc, stderr } = await run(command);
    if (rc === 0) continue;

    console.error(`${name}: "${command}" ended with status ${rc}:\n${stderr}`);
    return false;
  }
  return true;
}
