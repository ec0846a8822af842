import { worldFrom } from '../library/start';
import type { Source } from '../library/start/source';
import type { Language } from '../text/translated';
import type { World } from '../world/world';
import { CliError } from './cli-error';
import { readBytes, readText } from './read-text';
import { chosenTools, TOOLS_OPTION } from './tools-option';

/** The options of the commands that play a transcript. */
export const WORLD_OPTIONS = {
  world: { type: 'string' },
  from: { type: 'string', multiple: true },
  seed: { type: 'string', default: '1' },
  ...TOOLS_OPTION,
} as const;

/** Throws CliError and ClusterError. */
export async function worldFor(
  options: { world?: string; from?: string[]; seed: string; tools?: string },
  language: Language = 'en',
): Promise<World> {
  const { world, from } = options;
  const tools = chosenTools(options);
  const seed = Number(options.seed);
  if (!Number.isInteger(seed)) throw new CliError(`--seed takes a whole number, not "${options.seed}"`);
  if (from && world !== undefined) throw new CliError('--from and --world exclude each other');

  const settings = { seed, tools, language };
  if (!from) return worldFrom(sourceNamed(world ?? 'bare'), settings);

  const { readFiles } = await import('./incident/read-files');
  const { IncidentError, printable } = await import('../incidents/problems');
  try {
    return await worldFrom({ files: readFiles(from) }, settings);
  } catch (error) {
    if (error instanceof IncidentError) throw new CliError(error.text[language]);
    if (error instanceof Error && 'syscall' in error) throw new CliError(printable(error.message));
    throw error;
  }
}

function sourceNamed(name: string): Source {
  if (/\.(json|gz)$/.test(name)) return { saved: readBytes(name), name };
  if (/\.ya?ml$/i.test(name)) return { site: readText(name), name };
  return { world: name };
}
