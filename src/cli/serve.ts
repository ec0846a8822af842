import { parseArguments } from './arguments';
import { readCertificate, TLS, validityWarning } from './certificate';
import { CliError } from './cli-error';
import { LANGUAGE, languageOf } from './language-option';
import { LISTENING, servePage } from './page-server';
import { DRAWING_PROCESS } from './papers/drawing-process';
import { checkName } from './server-name';

/** `quorate serve`: the page for this computer, or for a classroom. */
export async function serveCommand(args: readonly string[]): Promise<number> {
  if (process.env[DRAWING_PROCESS]) return (await import('./papers/draw-for-server')).drawForServer();

  const { values, positionals } = parseArguments(args, {
    ...LISTENING,
    ...TLS,
    ...LANGUAGE,
    class: { type: 'string' },
    name: { type: 'string' },
  });
  if (positionals.length > 0) throw new CliError(`serve takes no "${positionals[0]}"`);
  const language = languageOf(values.language);
  const certificate = readCertificate(values, language);
  const listening = { ...values, certificate, language };
  checkName(listening, language);

  const warning = certificate && validityWarning(certificate, Date.now(), language);
  if (warning) process.stderr.write(`${warning}\n`);

  if (values.class === undefined) return servePage(listening);
  return (await import('./serve-class')).serveClass(values.class, listening, language);
}
