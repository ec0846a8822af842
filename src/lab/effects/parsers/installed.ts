/** The page works out the effects of every line, but downloads these parsers only for a line that needs one. */
import type { PARSERS } from './parsers';

let installed: typeof PARSERS | undefined;

/** Import `facts.ts`, which installs them, and read again. */
export class MissingParsersError extends Error {}

export function installParsers(all: typeof PARSERS): void {
  installed = all;
}

export function parsers(): typeof PARSERS {
  if (!installed) throw new MissingParsersError('the parsers of configuration files are not loaded');

  return installed;
}
