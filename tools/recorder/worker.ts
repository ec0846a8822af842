// The part of the recorder that runs inside the sandbox. job.ts starts it with the path of a job file.
import { readFileSync } from 'node:fs';
import { Cluster } from './cluster/cluster';
import type { Job } from './job';
import { recordScenario } from './scenario/play';
import { recordSteps } from './transcripts';
import { bootGuest } from './vm/guest';
import { recordInGuest } from './vm/play';
import { recordSan } from './vm/san';
import { recordWalk } from './walks/play';
import type { Workspace } from './workspace';

const STEP_LIMIT_SECONDS = 180;

async function work(job: Job, workspace: Workspace): Promise<void> {
  switch (job.kind) {
    case 'scenario':
      return recordScenario(await Cluster.create(workspace), job.scenario, workspace.output);
    case 'walk':
      return recordWalk(await Cluster.create(workspace), job.walk, workspace.output);
    case 'transcript': {
      const cluster = await Cluster.create(workspace);
      await cluster.reset(job.machines);
      return recordSteps(job.steps, workspace.output, ({ machine, command, user }) =>
        cluster.node(machine).run(command, { user, limit: STEP_LIMIT_SECONDS }),
      );
    }
    case 'guest scenario':
      return recordInGuest(workspace, job.instructions);
    case 'san':
      return recordSan(workspace, job.scenarios);
    case 'guest transcript': {
      const run = await bootGuest(workspace, job.hostname);
      return recordSteps(job.steps, workspace.output, ({ command }) => run(command, { limit: STEP_LIMIT_SECONDS }));
    }
  }
}

try {
  // Outside the sandbox, it would change the computer's own mounts and network.
  if (process.ppid !== 1) throw new Error('Start the recorder with npm run record.');

  // The nodes' commands inherit the mask, and a strict one would lock their daemons out of the overlay.
  process.umask(0o022);
  const { job, workspace } = JSON.parse(readFileSync(process.argv[2] ?? '', 'utf8'));
  await work(job, workspace);
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
// The machines are still running. They end with the sandbox.
process.exit();
