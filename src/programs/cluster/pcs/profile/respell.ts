import type { ToolSetName } from '../../../../world/tool-set';

/**
 * A command line as it is shown to a student with this tool set. Labs, drills and chapters are written once, in the
 * course's syntax, some of which the current pcs accepts only with a deprecation warning.
 */
export async function respell(line: string, tools: ToolSetName = 'course'): Promise<string> {
  return tools === 'course' ? line : (await import('./current/deprecated-syntax')).withoutDeprecatedSyntax(line);
}

/** The same for a student's own line. That keeps `--wait`, because the line may depend on its exit status. */
export async function respellTyped(line: string, tools: ToolSetName): Promise<string> {
  return tools === 'course' ? line : (await import('./current/deprecated-syntax')).withEquivalentSyntax(line);
}
