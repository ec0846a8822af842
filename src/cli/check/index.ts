import { noteText } from '../../analysis/rehearsal-notes';
import { LabError, placed, problemText } from '../../lab/format/problem';
import { deadServices } from '../../lab/prover/dead-services';
import type { World } from '../../world/world';
import { CliError } from '../cli-error';
import { readText } from '../read-text';
import { CheckFailure, Player } from './player';
import { type Procedure, readProcedure, type WorldOptions } from './procedure';

/** `quorate run --check`. Gives the exit status, and the world where the check ended. Throws CliError. */
export async function checkProcedure(
  file: string,
  options: WorldOptions & { effects?: boolean },
): Promise<{ status: number; world: World }> {
  try {
    const text = readText(file);
    const procedure = await readProcedure(file, text, options);
    if (procedure.steps.length === 0) throw new CliError(`${file} has no commands`);

    const standIns = procedure.world.rehearsal?.notes.map((note) => noteText(note).en) ?? [];
    for (const note of [...procedure.assumptions, ...standIns]) process.stderr.write(`quorate: ${note}\n`);

    const player = new Player(procedure, options.effects === true);
    const failure = await firstFailure(player, procedure, file, text);
    const count = player.typed.length;
    const passed = `${file}: ${count} ${count === 1 ? 'command' : 'commands'}, no unexpected failure or danger`;
    const faults = faultsOf(player, procedure, failure);
    process.stderr.write(`${faults.map((fault) => `${file}:${fault}`).join('\n') || passed}\n`);
    return { status: faults.length > 0 ? 1 : 0, world: player.simulation.closed() };
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    throw new CliError(error.problems.map((problem) => problemText(problem, 'en')).join('\n'));
  }
}

/** Each begins with its line. What wasn't played comes before a failure, since the text may not be to blame. */
function faultsOf({ skippedEdits, typed }: Player, { omissions = [] }: Procedure, failure?: CheckFailure): string[] {
  if (!failure)
    return skippedEdits.map(({ line, what }) => `${line}: no command failed, but this was not played: ${what}`);

  const reached = typed.at(-1)?.line ?? 0;
  const earlier = [...omissions.filter(({ line }) => line <= reached), ...skippedEdits].sort(
    (one, other) => one.line - other.line,
  );
  return [
    ...earlier.map((each) => `${each.line}: not played, which may cause the failure below: ${each.what}`),
    `${failure.line}: ${failure.message}`,
  ];
}

async function firstFailure(
  player: Player,
  { world, steps }: Procedure,
  file: string,
  text: string,
): Promise<CheckFailure | undefined> {
  try {
    for (const step of steps) await placed({ file, line: step.line }, () => player.play(step));

    const line = steps.at(-1)?.line ?? 1;
    await placed({ file, line }, () => player.settle(line));
  } catch (error) {
    if (!(error instanceof CheckFailure)) throw error;
    return error;
  }

  const [dead] = await deadServices(world, player.simulation.world, { file, steps: player.typed }, text);
  return dead && new CheckFailure(dead.line ?? 1, dead.message.en);
}
