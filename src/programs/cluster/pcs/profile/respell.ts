import type { ToolSetName } from '../../../../world/tool-set';

/**
 * A command line as it is shown to a student with this tool set. Labs, drills and chapters are written once, in the
 * course's syntax, some of which the current pcs accepts only with a deprecation warning.
 */
export async function respell(line: string, tools: ToolSetName = 'course'): Promise<string> {
  return tools === 'course' ? line : (await import('./current/deprecated-syntax')).withoutDeprecatedSyntax(line);
}
