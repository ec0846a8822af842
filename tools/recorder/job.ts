import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { SanScenario } from '../../test/conformance/san-scenario';
import { listFiles } from '../folders';
import { checkHost, ensureImage, type ImageName, RECORDER_FOLDER } from './images';
import { runInSandbox } from './sandbox';
import type { Scenario } from './scenario/read';
import type { GuestInstruction } from './vm/read';
import type { Walk } from './walks/step';
import type { Workspace } from './workspace';

export interface TypedStep {
  readonly machine: string;
  readonly command: string;
  readonly user?: string;
}

/** What to do on real machines. */
export type Job =
  | { readonly kind: 'scenario'; readonly scenario: Scenario }
  | { readonly kind: 'walk'; readonly walk: Walk }
  | { readonly kind: 'transcript'; readonly steps: readonly TypedStep[]; readonly machines: readonly string[] }
  | { readonly kind: 'guest scenario'; readonly instructions: readonly GuestInstruction[] }
  | { readonly kind: 'san'; readonly scenarios: readonly SanScenario[] }
  | { readonly kind: 'guest transcript'; readonly steps: readonly TypedStep[]; readonly hostname: string };

const RUN = fileURLToPath(new URL('../run.mjs', import.meta.url));
const WORKER = fileURLToPath(new URL('worker.ts', import.meta.url));

/** Does a job on machines of its own, and returns the files that it wrote, by relative path. */
export async function runJob(job: Job, image: ImageName): Promise<Map<string, Buffer>> {
  checkHost(image);
  const cgroups = cgroupMount();
  const root = await ensureImage(image);

  const scratch = mkdtempSync(join(RECORDER_FOLDER, 'run-'));
  const output = join(scratch, 'output');
  const workspace: Workspace = { root, scratch, output, cgroup: `quorate-${basename(scratch)}` };
  const jobFile = join(scratch, 'job.json');
  mkdirSync(output);
  writeFileSync(jobFile, JSON.stringify({ job, workspace }));

  const files = new Map<string, Buffer>();
  await runInSandbox([process.execPath, RUN, WORKER, jobFile], {
    hasUplink: false,
    failure: 'The recording failed, and was discarded.',
    onSuccess: () => {
      for (const path of listFiles(output)) files.set(path, readFileSync(join(output, path)));
    },
    cleanUp: () => {
      rmSync(scratch, { recursive: true });
      removeCgroup(join(cgroups, workspace.cgroup));
    },
  });
  return files;
}

function cgroupMount(): string {
  const path = /^\S+ (\S+) cgroup2 rw/m.exec(readFileSync('/proc/mounts', 'utf8'))?.[1];
  if (!path) throw new Error('Recording needs a writable cgroup2 file system. Use a virtual machine, not a container.');
  return path;
}

/** A cgroup's files cannot be deleted. They go with their folder. */
function removeCgroup(path: string): void {
  if (!existsSync(path)) return;
  for (const entry of readdirSync(path, { withFileTypes: true }))
    if (entry.isDirectory()) removeCgroup(join(path, entry.name));
  rmdirSync(path);
}
