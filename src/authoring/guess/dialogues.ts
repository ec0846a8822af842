/** Recognises what is typed into a program's own shell, where a text shows no prompt for it. */

export interface Opened {
  readonly command: string;
  readonly input: readonly string[];
}

const SHELLS: readonly (readonly [program: RegExp, input: RegExp])[] = [
  [/^(sudo )?targetcli$/, /^\s*(cd|ls|create|delete|set|saveconfig|exit)\b/],
  [/^(sudo )?parted \/dev\/\S+$/, /^\s*(mklabel|mkpart|set|unit|print|quit)\b/],
  [
    /^(sudo (-i?u \S+ )?)?(mysql|mariadb|psql)\b(?!.*( -\w*[ec]\b|<))/,
    /^\s*((create|grant|flush|alter|drop|use|show|select|insert|update|delete|set) .*;|exit;?|quit;?|\\q)\s*$/i,
  ],
];
const LEAVES = /^(exit|quit|\\q);?$/i;

export const isInputFor = (entry: Opened | undefined, line: string): boolean =>
  entry !== undefined &&
  !LEAVES.test(entry.input.at(-1) ?? '') &&
  SHELLS.some(([program, input]) => program.test(entry.command) && input.test(line));

/** The disk that a command opens in fdisk's dialogue. */
export const partitionedDisk = (command: string): string | undefined =>
  /^(?:sudo )?fdisk (\/dev\/[\w/-]+)(?: +#.*)?$/.exec(command)?.[1];
