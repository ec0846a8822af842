/** The statements that one step types into crm's own shell. */

const CRM = /(?:^|[;&|] *|sudo )crm\b/;
/** Empty lines and comments, and what looks, moves between levels, or ends the session. */
const NO_SETTING =
  /^(?:$|#|(?:configure|resource|node|cib)$|(?:configure |resource |\/ ?)?(?:verify|commit|show|status|list|ls|cd|help|up|end|back|quit|exit|bye)\b)/i;

export const opensCrm = (command: string): boolean => CRM.test(command.split('\n', 1)[0] ?? '');

/** The command without each statement that sets something, in turn. */
export function withoutEachStatement(command: string): string[] {
  const lines = command.split('\n');
  const end = /(?<!<)<<-? *['"]?(\w+)/.exec(lines[0] ?? '')?.[1];
  const last = opensCrm(command) ? lines.findIndex((line, at) => at > 0 && line.trim() === end) : -1;
  const shortened: string[] = [];

  for (let at = 1; at < last;) {
    let length = 1;
    while (lines[at + length - 1]?.endsWith('\\')) length++;

    if (!NO_SETTING.test(lines[at]?.trim() ?? '')) shortened.push(lines.toSpliced(at, length).join('\n'));
    at += length;
  }
  return shortened;
}
