import { parseArguments } from './arguments';
import { CliError } from './cli-error';
import { LANGUAGE, languageOf } from './language-option';
import { LISTENING, servePage } from './page-server';

/** `quorate serve`: the page for this computer, or for a classroom. */
export async function serveCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArguments(args, { ...LISTENING, ...LANGUAGE, class: { type: 'string' } });
  if (positionals.length > 0) throw new CliError(`serve takes no "${positionals[0]}"`);
  const language = languageOf(values.language);
  if (values.class === undefined) return servePage(values);
  return (await import('./serve-class')).serveClass(values.class, values, language);
}
