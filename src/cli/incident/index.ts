import { openIncident } from '../../incidents/incident';
import { IncidentError, printable } from '../../incidents/problems';
import { isLanguage } from '../../text/translated';
import { parseArguments } from '../arguments';
import { CliError } from '../cli-error';
import { readFiles } from './read-files';
import { incidentJson, incidentText } from './report';

/** `quorate incident`: tells what happened in a real cluster, from its report or its scheduler inputs. */
export async function incidentCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArguments(args, {
    json: { type: 'boolean', default: false },
    markdown: { type: 'boolean', default: false },
    logs: { type: 'boolean', default: false },
    language: { type: 'string', default: 'en' },
  });
  const { language, json, markdown, logs } = values;
  if (markdown && (json || logs)) throw new CliError('--markdown cannot be combined with --json or --logs');
  if (!isLanguage(language)) throw new CliError(`--language takes en or ko, not "${language}"`);
  if (positionals.length === 0)
    throw new CliError('incident needs a FILE: a report, a scheduler input, a CIB, a log, or - for pasted text');
  try {
    const incident = await openIncident(readFiles(positionals));
    const { story } = incident;
    const format = json ? incidentJson : incidentText;
    process.stdout.write(markdown ? story.report[language] : format(story, logs ? incident.log : null, language));
    return 0;
  } catch (error) {
    if (error instanceof IncidentError) throw new CliError(error.text[language]);
    if (error instanceof Error && 'syscall' in error) throw new CliError(printable(error.message));
    throw error;
  }
}
