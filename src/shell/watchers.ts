/** Recognises a watcher among a terminal's processes. */
import { NullFile, type OpenFile } from './openfile';
import type { Resumption, WatcherStage } from './resumption';
import type { RunningProcess } from './running';

/** These run the command that they are given. A script is not among them, since it may only pass through a `ping`. */
const LAUNCHERS = ['ssh', 'sudo', 'env', 'stdbuf'];

export const isLive = ({ program, argv }: RunningProcess): boolean => program?.isLive?.(argv) === true;

const descendsFrom = ({ parent }: RunningProcess, ancestor: RunningProcess): boolean =>
  parent !== null && (parent === ancestor || descendsFrom(parent, ancestor));

function watches(stage: RunningProcess): boolean {
  if (isLive(stage)) return true;

  const name = (stage.argv[0] ?? '').replace(/^.*\//, '');
  return (
    LAUNCHERS.includes(name) && [...stage.table.processes].some((each) => isLive(each) && descendsFrom(each, stage))
  );
}

const isPipe = (file: OpenFile | undefined): boolean => file?.name === 'pipe';

/** Undefined for a subshell, whose code can't be started again, and for a program that is redirected to or from a file. */
function stageOf(process: RunningProcess, at: number, all: readonly RunningProcess[]): WatcherStage | undefined {
  const { program, argv, env, cwd, fds } = process;
  const [input, output, errors] = [fds.get(0), fds.get(1), fds.get(2)];
  const hasPlainInput = at === 0 ? input?.isTerminal : isPipe(input);
  const hasPlainOutput = at === all.length - 1 ? output?.isTerminal : isPipe(output);
  if (!program || !hasPlainInput || !hasPlainOutput) return undefined;

  const stage = { argv, env: { ...env }, cwd };
  if (errors?.isTerminal) return stage;
  if (errors === output) return { ...stage, errors: 'output' };
  return errors instanceof NullFile ? { ...stage, errors: 'null' } : undefined;
}

/** Undefined if a new login would be the same. A shell that `ssh` or `su` has started is not resumed, nor is its job. */
export function resumptionOf(shell: RunningProcess, foreground: readonly RunningProcess[]): Resumption | undefined {
  const { cwd, credentials } = shell;
  const processes = foreground.filter(({ parent }) => parent === shell);
  const watcher = processes.some(watches) ? processes.map(stageOf) : undefined;

  if (watcher?.every((stage) => stage !== undefined)) return { cwd, watcher };
  return cwd === credentials.home ? undefined : { cwd };
}
