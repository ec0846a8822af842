import { TOOL_SETS, type ToolSetName } from '../world/tool-set';
import { CliError } from './cli-error';

export const TOOLS_OPTION = { tools: { type: 'string' } } as const;

/** The value of `--tools`, if it was given. Throws CliError. */
export function chosenTools({ tools }: { tools?: string }): ToolSetName | undefined {
  const name = TOOL_SETS.find((each) => each === tools);
  if (tools !== undefined && !name) throw new CliError(`--tools takes ${TOOL_SETS.join(' or ')}, not "${tools}"`);
  return name;
}
