import type { ProcessGroup } from '../group';
import { NullFile, type OpenFile } from '../openfile';
import { Pipe } from '../pipe';
import { ReadOnlyJob } from '../read-only-job';
import type { Resumption, WatcherStage } from '../resumption';
import type { RunningProcess } from '../running';
import { changeDirectory } from './builtins/directories';
import { waitForeground } from './pipeline';
import { quoteIfNeeded } from './quote';
import type { Shell } from './shell';

/** Goes on where the terminal's previous shell was. Nothing is typed, so this enters no history and makes no undo step. */
export async function resume(shell: Shell, { cwd, watcher }: Resumption): Promise<void> {
  // The shell stays at home if this world lacks the directory.
  changeDirectory(shell, cwd, false);
  if (!watcher) return;

  const job = new ReadOnlyJob();
  const command = watcher.map(({ argv }) => argv.map(quoteIfNeeded).join(' ')).join(' | ');
  await shell.running.table.ready();
  const { processes, problems } = start(shell.running, watcher, job);
  for (const problem of problems) await shell.error(problem);

  shell.status = await waitForeground(shell, processes, command);
  if (job.wasRefused) await shell.writeError(`quorate: not continued, because it would change something: ${command}\n`);
}

function start(shell: RunningProcess, stages: readonly WatcherStage[], job: ReadOnlyJob) {
  const processes: RunningProcess[] = [];
  const problems: string[] = [];
  let group: ProcessGroup | 'new' = 'new';
  let stdin: OpenFile | undefined;

  for (const [at, { argv, env, cwd, errors }] of stages.entries()) {
    const pipe = at < stages.length - 1 ? new Pipe() : undefined;
    const fds = new Map(shell.fds);
    if (stdin) fds.set(0, stdin);
    if (pipe) fds.set(1, pipe.writer);
    if (pipe && errors === 'output') fds.set(2, pipe.writer);
    if (errors === 'null') fds.set(2, new NullFile());
    stdin = pipe?.reader;

    const spawned = shell.table.spawn(shell, argv, { env, cwd, fds, group });
    if (spawned.kind === 'failed') {
      problems.push(spawned.message);
      continue;
    }
    spawned.process.join(job);
    processes.push(spawned.process);
    group = spawned.process.group;
  }
  return { processes, problems };
}
