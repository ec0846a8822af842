/** `course` is pcs 0.11.5 with Pacemaker 2.1.5, as in the slides. `current` is pcs 0.12 with Pacemaker 3.0. */
export const TOOL_SETS = ['course', 'current'] as const;

export type ToolSetName = (typeof TOOL_SETS)[number];
