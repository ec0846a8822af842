import { parseArguments } from './arguments';
import { readCertificate, TLS } from './certificate';
import { CliError } from './cli-error';
import { LANGUAGE, languageOf } from './language-option';
import { LISTENING, servePage } from './page-server';
import { DRAWING_PROCESS } from './papers/drawing-process';

/** `quorate serve`: the page for this computer, or for a classroom. */
export async function serveCommand(args: readonly string[]): Promise<number> {
  if (process.env[DRAWING_PROCESS]) return (await import('./papers/draw-for-server')).drawForServer();

  const { values, positionals } = parseArguments(args, {
    ...LISTENING,
    ...TLS,
    ...LANGUAGE,
    class: { type: 'string' },
  });
  if (positionals.length > 0) throw new CliError(`serve takes no "${positionals[0]}"`);
  const language = languageOf(values.language);
  const listening = { ...values, certificate: readCertificate(values) };
  if (values.class === undefined) return servePage(listening);
  return (await import('./serve-class')).serveClass(values.class, listening, language);
}
