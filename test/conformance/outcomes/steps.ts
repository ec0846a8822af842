import { readSuites } from './suites';
import { runsTool, verdictOf } from './verdict';

/** The course's four tools. */
export const TOOLS = ['pcs', 'targetcli', 'iscsiadm', 'virsh'];

/** Every recorded step, with its suite and the reason why it differs. */
export const recordedSteps = () =>
  readSuites().flatMap(({ name, steps, reasons }) =>
    steps.map((step) => ({ ...step, suite: name, reason: reasons.get(step.id) })),
  );

export type Steps = ReturnType<typeof recordedSteps>;

export const having = (steps: Steps, verdict: string): Steps =>
  steps.filter(({ reason }) => verdictOf(reason) === verdict);

export const running = (steps: Steps, tool: string): Steps => steps.filter(({ command }) => runsTool(command, tool));
