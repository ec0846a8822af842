/** Tells commands, sentences and the lines of files apart where no markup does, as in text copied from a web page. */

import { distance } from 'fastest-levenshtein';
import { isUnfinished } from '../explicit/commands';
import type { IsCommand } from './known-commands';

const COMMAND_LINES_MAX = 500;

/** No sentence begins with one of these. Other programs, such as `install` and `service`, are English words too. */
const ADMIN_PROGRAM =
  /^(sudo|pcs|crm|apt|apt-get|a2(en|dis)\w+|update-rc\.d|service(?= \S+ (start|stop|restart|reload|status)$)|dnf|yum|systemctl|passwd|hostnamectl|timedatectl|setenforce|nmcli|ssh|ping|curl|drbdadm|targetcli|virsh|useradd|groupadd|modprobe|killall|pkill|lvm|[pl]v[a-z]+|vg[a-z]+|mkdir|chown|chmod|setsebool|semanage|subscription-manager|ssh-copy-id) \S|^(reboot|poweroff|targetcli|lsblk|crm_mon|corosync-keygen|ssh-keygen)$/;
const SHELL_SYNTAX = /\s--?\w|\s[~.]?\/\w|\w=\S|\s>|<<|; do\b/;
const PROSE_WORD =
  /\s(is|are|was|will|can|the|this|that|which|you|your|provides|uses|command|[-–—:])\s|(?![a-zA-Z])\p{L}/u;

/** Whether a line among sentences is a command, although it has no prompt. */
export function isBareCommand(line: string, isCommand: IsCommand): boolean {
  const text = line.trim().replace(/"[^"]*"|'[^']*'|\s#.*/g, ' _');
  if (!/^[a-z]/.test(text) || !isCommand(text) || PROSE_WORD.test(text) || /\w[.,:]$/.test(text)) return false;
  return ADMIN_PROGRAM.test(text) || SHELL_SYNTAX.test(text);
}

const MESSAGE = /^(\S+: |\s|[#;<]|Changes will|Be careful)/;
const INSTRUCTION =
  /^(Step \d|On |Repeat |Do the same |Now\b|Next\b|Then\b|Finally\b|Save and|\d+[.)] \p{L}|\[\d+\])|^\p{Lu}.*\b(you|your|we|our|following|below|(both|all|each) (the )?(nodes?|servers?))\b|^\p{Lu}.* the .*[.:]$|(니다|[한된준]다|[세해]요|시오)[.:]?$|에서(만|도)? ?(진행|실행|수행|작업)|^[☞※■▶●◆]/u;

/** Whether a line that follows a command is the author speaking again, rather than output. */
export const isSentence = (line: string): boolean => !MESSAGE.test(line) && INSTRUCTION.test(line.trim());

/** A line of /etc/hosts or /etc/exports, a tag, a setting, or the beginning of a section. */
export const isFileLine = (line: string): boolean =>
  /^\s*(\d+(\.\d+){3}\s+[a-z][\w.\s-]*(#.*)?$|\/\S+\s+\S+\(\S+\)|<(Location|Directory|VirtualHost|html|h1|!DOCTYPE)\b|[\w.]+ ?= ?\S|[\w "-]+\{$|\[\w+\]$)/i.test(
    line.trimEnd(),
  );

/** A line for targetcli's shell, without that shell's prompt. */
export const isTargetLine = (line: string): boolean =>
  /^\s*(cd \/?(backstores|iscsi)(\/|\s*$)|\/?(backstores|iscsi|tpg\d|luns|acls|portals)(\/\S*)? +(create|delete|set)\b)/.test(
    line,
  );

const COLUMNS = /^[^'"#]*\S {3,}[^\s#\\].*\S {2,}[^\s#\\]/;
/** What follows one of these is more likely its answer than a program that Quorate doesn't know. */
const PRINTS =
  /^(sudo )?(cat|curl(?!.* -\w*[oO])|ls\w*|df|ip(?!.* (add|del|set) )|grep|getent|hostname(?! \w)|uname|[plv][vg]s|rpm -q\w*|.* (status|show|list|ls|repolist|is-\w+|--list-\S+))( [^>]*)?$/;
/** A program that Quorate lacks, or a misspelt one, is reported rather than taken for output. */
const WORDS = /^(?!success$)[a-z][\w.+-]*( +[^\s=:(]|$)/;

const USUAL_PROGRAMS = ['sudo', 'pcs', 'dnf', 'systemctl', 'firewall-cmd'];

function resemblesCommand(line: string): boolean {
  const program = /^(\S+) [a-z-]/.exec(line)?.[1] ?? '';
  return / --[a-z]/.test(line) || USUAL_PROGRAMS.some((name) => distance(program, name) <= 1);
}

/** Whether a line of a block without prompts is typed, rather than printed by the `previous` command. */
export function isTypedLine(
  line: string,
  previous: { readonly command: string; readonly output: readonly string[] } | undefined,
  isShell: boolean,
  isCommand: IsCommand,
): boolean {
  const isInOutput =
    previous && (previous.output.length > 0 ? previous.output.at(-1) !== '' : PRINTS.test(previous.command));
  if (isCommand(line)) return !(isInOutput && COLUMNS.test(line));
  return isShell && WORDS.test(line) && !COLUMNS.test(line) && (!isInOutput || resemblesCommand(line));
}

/** A page may wrap a long command without a backslash. */
const PCS_OPTIONS = /^\s*(op (monitor|start|stop|promote|demote) |meta \S+=|--[a-z]|[a-z_]+=\S)/;

/** Adds the lines from `next` on that a command needs. One that never ends is left as it is, and fails when it is played. */
export function wholeCommand(
  start: string,
  lines: readonly string[],
  next: number,
): { command: string; length: number } {
  const delimiter = /<<-? ?['"]?(\w+)/.exec(start)?.[1];
  let command = start;
  let length = 0;
  const isWrapped = () => /^(sudo )?pcs .* create [^#]*$/.test(command) && PCS_OPTIONS.test(lines[next + length] ?? '');
  while (isUnfinished(command) || isWrapped()) {
    if (!isUnfinished(command)) command += ' \\';

    const line = lines[next + length++];
    if (line === undefined || length > COMMAND_LINES_MAX) return { command: start, length: 0 };

    const typed = line.replace(/^>( |$)/, '').trimEnd();
    // A page's layout may indent the end of a here-document.
    command += `\n${typed.trim() === delimiter ? delimiter : typed}`;
  }
  return { command, length };
}
