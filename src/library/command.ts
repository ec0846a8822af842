import { listUsers } from '../machine/accounts';
import { findAccount } from '../shell/login';
import type { Simulation } from '../simulation/simulation';
import type { Language } from '../text/translated';
import type { RunOptions, RunResult } from './api';
import { ClusterError, noSuchName } from './cluster-error';
import { machineNamed, notRunning } from './machines';

export const DEFAULT_TIMEOUT_SECONDS = 3600;

/** What ssh exits with if it can't reach a machine. */
const UNREACHABLE = 255;

/** Throws ClusterError. */
export async function runCommand(
  simulation: Simulation,
  name: string,
  command: string,
  { user = 'root', stdin, timeoutSeconds = DEFAULT_TIMEOUT_SECONDS }: RunOptions,
  language: Language,
): Promise<RunResult> {
  const machine = machineNamed(simulation.world, name);
  if (machine.power !== 'running')
    return { stdout: '', stderr: `quorate: ${notRunning(machine)}\n`, exitCode: UNREACHABLE, seconds: 0 };

  if (!findAccount(machine, user)) {
    const users = listUsers(machine).map((each) => each.name);
    throw new ClusterError('unknown-name', `${name}: ${noSuchName('user', user, users)}`);
  }

  const start = simulation.world.now;
  const { stdout, stderr, status } = await simulation.command(name, command, {
    user,
    stdin,
    limit: timeoutSeconds * 1000,
  });

  const { notices } = simulation.processes;
  return {
    stdout,
    stderr: stderr + notices.take(simulation.world) + notices.takeNotes(language),
    exitCode: status,
    seconds: Math.round(simulation.world.now - start) / 1000,
  };
}
