import { reportCliError } from './cli-error';
import { serveCommand } from './serve';

/** `quorate serve` as a bundle of its own. It runs for days, and the simulator's unminified code alone would take 90 MB. */
export const main = (argv: readonly string[]): Promise<number> => serveCommand(argv.slice(1)).catch(reportCliError);
