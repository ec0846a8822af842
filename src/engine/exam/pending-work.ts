import type { RunningProcess } from '../../shell/running';
import type { ProcessTable } from '../../shell/table';

/** Work that exists only in a running program, and so is missing from the copy that is tested or graded. */
export type PendingWork =
  | { readonly kind: 'job'; readonly machine: string; readonly command: string }
  | { readonly kind: 'uncommitted'; readonly machine: string };

/** The jobs of services and agents are not the student's, and could give a drill's cause away. */
const isFromTerminal = ({ tty, parent }: RunningProcess): boolean =>
  tty !== null || (parent !== null && isFromTerminal(parent));

function* workOf({ machineName: machine, job, hasUncommittedChanges }: RunningProcess): Iterable<PendingWork> {
  if (hasUncommittedChanges?.()) yield { kind: 'uncommitted', machine };
  if (job) yield { kind: 'job', machine, command: job.command };
}

/** Each is listed once, although a job may have several processes. */
export function pendingWorkIn(table?: ProcessTable): PendingWork[] {
  const work = [...(table?.processes ?? [])].filter(isFromTerminal).flatMap((process) => [...workOf(process)]);

  return [...new Map(work.map((each) => [JSON.stringify(each), each])).values()];
}
