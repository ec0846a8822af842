import type { PatternCase } from './generate';

/** A line of the recording: a case, and what each command printed for it. */
export interface RecordedPattern extends PatternCase {
  readonly outputs: Readonly<Record<string, string>>;
}

const GROUPS_MAX = 9;

/** The commands that show where a pattern matches and what its groups capture, by name. */
export function commandsFor({ pattern, subjects }: PatternCase): Record<string, string> {
  const words = subjects.map((subject) => `'${subject}'`).join(' ');
  const input = `printf '%s\\n' ${words} |`;
  const basic = pattern.replace(/[(){}|+?]/g, '\\$&');
  const groups = Array.from({ length: Math.min(pattern.split('(').length - 1, GROUPS_MAX) }, (_, index) => index + 1);
  const references = groups.map((group) => `\\${group}`).join(',');
  const elements = groups.map((group) => `, m[${group}]`).join('');
  const rematch = (subscript: string) =>
    `p='${pattern}'; for s in ${words}; do [[ $s =~ $p ]]; printf '%s,' $? "\${BASH_REMATCH[${subscript}]}"; echo; done`;

  const matches = {
    grep: `${input} grep -nboE '${pattern}'`,
    'basic grep': `${input} grep -no '${basic}'`,
    sed: `${input} sed -E 's/${pattern}/<&>/g'`,
    bash: rematch('0'),
  };
  const captures = groups.length > 0 && {
    'sed groups': `${input} sed 's/${basic}/<${references}>/'`,
    'bash groups': rematch('@'),
  };

  // Awk has no backreferences.
  if (/\\\d/.test(pattern)) return { ...matches, ...captures };

  return {
    ...matches,
    ...captures,
    awk: `${input} gawk '{ print match($0, /${pattern}/), RLENGTH; gsub(/${pattern}/, "<&>"); print }'`,
    ...(captures && { 'awk groups': `${input} gawk -v OFS=, '{ print match($0, /${pattern}/, m)${elements} }'` }),
  };
}
