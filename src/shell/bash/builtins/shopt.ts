import type { Shell } from '../shell';
import { OPTIONS } from './shell-options';

export const SHOPTS = [
  'assoc_expand_once',
  'autocd',
  'cdable_vars',
  'cdspell',
  'checkhash',
  'checkjobs',
  'checkwinsize',
  'cmdhist',
  'compat31',
  'compat32',
  'compat40',
  'compat41',
  'compat42',
  'compat43',
  'compat44',
  'complete_fullquote',
  'direxpand',
  'dirspell',
  'dotglob',
  'execfail',
  'expand_aliases',
  'extdebug',
  'extglob',
  'extquote',
  'failglob',
  'force_fignore',
  'globasciiranges',
  'globstar',
  'gnu_errfmt',
  'histappend',
  'histreedit',
  'histverify',
  'hostcomplete',
  'huponexit',
  'inherit_errexit',
  'interactive_comments',
  'lastpipe',
  'lithist',
  'localvar_inherit',
  'localvar_unset',
  'login_shell',
  'mailwarn',
  'no_empty_cmd_completion',
  'nocaseglob',
  'nocasematch',
  'nullglob',
  'progcomp',
  'progcomp_alias',
  'promptvars',
  'restricted_shell',
  'shift_verbose',
  'sourcepath',
  'xpg_echo',
];

export async function shopt(shell: Shell, args: readonly string[]): Promise<number> {
  const letters = args.filter((arg) => /^-[opqsu]+$/.test(arg)).join('');
  const bad = args.find((arg) => arg.startsWith('-') && !/^-[opqsu]+$/.test(arg));
  if (bad) {
    await shell.error(`shopt: ${bad.slice(0, 2)}: invalid option`);
    await shell.writeError('shopt: usage: shopt [-pqsu] [-o] [optname ...]\n');
    return 2;
  }
  const names = args.filter((arg) => !arg.startsWith('-'));
  const isSet = letters.includes('o');
  const table = isSet ? shell.options : shell.shopts;
  const known = isSet ? OPTIONS.map(([name]) => name) : SHOPTS;
  const change = letters.includes('s') ? true : letters.includes('u') ? false : null;
  let status = 0;
  const line = (name: string) => {
    const on = table.has(name);
    if (letters.includes('p'))
      return isSet ? `set ${on ? '-' : '+'}o ${name}\n` : `shopt ${on ? '-s' : '-u'} ${name}\n`;
    return `${name.padEnd(15)}\t${on ? 'on' : 'off'}\n`;
  };
  if (names.length === 0) {
    for (const name of known) if (change === null || table.has(name) === change) await shell.print(line(name));
    return 0;
  }
  for (const name of names) {
    if (!known.includes(name)) {
      status = await shell.fail(`shopt: ${name}: invalid ${isSet ? 'option name' : 'shell option name'}`);
    } else if (change !== null) {
      if (change) table.add(name);
      else table.delete(name);
    } else {
      if (!table.has(name)) status = 1;
      if (!letters.includes('q')) await shell.print(line(name));
    }
  }
  return status;
}
