import { TOOL_SETS, type ToolSetName } from '../world/tool-set';

/** A world, the start of a run or a rehearsal. What has the course's tools names none, like everything stored before 0.7.0. */
interface WithTools {
  readonly tools?: ToolSetName;
}

export const toolSetOf = ({ tools = 'course' }: WithTools): ToolSetName => tools;

/** The field that stores a tool set, to be spread into an object. */
export const toolsField = (tools?: ToolSetName): { tools?: 'current' } => (tools === 'current' ? { tools } : {});

/** Undefined for any other text, such as that of a mistyped link. */
export const toolSetNamed = (text: unknown): ToolSetName | undefined => TOOL_SETS.find((name) => name === text);

/** The versions that users know a tool set by. */
export const versionsOf = (tools: ToolSetName): readonly [pcs: string, pacemaker: string] =>
  tools === 'current' ? ['pcs 0.12', 'Pacemaker 3.0'] : ['pcs 0.11.5', 'Pacemaker 2.1.5'];

export const versionsText = (tools: ToolSetName): string => versionsOf(tools).join(' · ');

/** What a link ends in, to open with a tool set. A link that names none opens with its reader's choice. */
export const toolsParameter = (tools?: ToolSetName): string => (tools === undefined ? '' : `&tools=${tools}`);

/** The format of a result, lecture or link. Releases that would replay the current tools' work with the course's read only 1. */
export const runFormatOf = (start: WithTools): 1 | 2 => (start.tools === 'current' ? 2 : 1);
