// Reads the names of verbs and options out of the real tools' manual pages. Nothing but names is kept.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';

/** Set QUORATE_MANUALS to read the pages of unpacked packages instead of installed ones. */
const ROOTS = [process.env.QUORATE_MANUALS, '/usr/share/man'].filter((root) => root !== undefined);

/** Long options, separated by spaces, by verb or command. */
export type ManualNames = Record<string, string>;

/** A page's roff source without font changes and escapes, or undefined if it isn't installed. */
export function page(name: string): string | undefined {
  const path = ROOTS.map((root) => join(root, `man${name.at(-1)}`, `${name}.gz`)).find((each) => existsSync(each));
  if (path === undefined) return undefined;
  return gunzipSync(readFileSync(path))
    .toString()
    .replace(/\\f[BIPR]|\\[:%&c]/g, '')
    .replaceAll('\\-', '-');
}

const unique = (names: readonly string[]) => [...new Set(names)].sort().join(' ');
const longOptions = (text: string) => unique(text.match(/(?<=(?<![\w-])---?)[a-z][\w-]*/gi) ?? []);

export function virshNames(): ManualNames | undefined {
  const sections = page('virsh.1')
    ?.split(/^\.SS /m)
    .slice(1);
  if (!sections) return undefined;

  const names: ManualNames = Object.fromEntries(
    sections.flatMap((section) => {
      const syntax = /Syntax:[\s\S]*?^\.nf$([\s\S]*?)^\.fi$/m.exec(section)?.[1];
      const verbs = section.slice(0, section.indexOf('\n')).split(', ');
      return syntax === undefined ? [] : verbs.map((verb) => [verb, longOptions(syntax)]);
    }),
  );

  // The manual misnames one of virsh's commands, and lacks another.
  const { 'find-pool-sources-as': misnamed = '', ...others } = names;
  return { ...others, 'find-storage-pool-sources-as': misnamed, echo: '' };
}

/** An option is written `name` or `n|name`, and ends with `=` if it takes a value. */
export function lvmNames(): ManualNames | undefined {
  const main = page('lvm.8');
  if (main === undefined) return undefined;
  const pages = ROOTS.flatMap((root) => (existsSync(join(root, 'man8')) ? readdirSync(join(root, 'man8')) : []));
  const builtIn: string[] =
    /^\.SH BUILT-IN COMMANDS([\s\S]*?)^\.SH/m.exec(main)?.[1]?.match(/(?<=^\.TP.*\n\.B )[a-z]+$/gm) ?? [];
  const commands = pages.flatMap((file) => /^((?:pv|vg|lv)[a-z]+)\.8\.gz$/.exec(file)?.[1] ?? []);
  return Object.fromEntries(
    [...builtIn, ...commands].sort().flatMap((name) => {
      const text =
        page(`${name}.8`) ?? page(`lvm-${name}.8`) ?? page(name.endsWith('config') ? 'lvmconfig.8' : '') ?? '';
      const section = /^\.SH OPTIONS$([\s\S]*?)^\.SH/m.exec(text)?.[1] ?? '';
      const options = section.split(/^\.HP$/m).flatMap((entry) => {
        const head =
          entry
            .split(/^\.br$/m)[0]
            ?.replace(/^\..*$/gm, '')
            .trim() ?? '';
        const [, letter = '', prefix = '', long, rest = ''] = /^(?:-(.\|))?--(?:\[(\w+)\])?(\w+)(.*)/s.exec(head) ?? [];
        const value = /^[\s.]*$/.test(rest) ? '' : '=';
        return long === undefined ? [] : [`${letter}${long}${value}`, ...(prefix ? [`${prefix}${long}${value}`] : [])];
      });
      return options.length > 0 || builtIn.includes(name) ? [[name, unique(options)]] : [];
    }),
  );
}

/** Verbs are whole paths, such as `resource group add`. */
export function pcsNames(): ManualNames | undefined {
  const commands = page('pcs.8')?.split(/^\.SH (?!NAME|SYNOPSIS|DESCRIPTION|OPTIONS)/m)[0];
  if (commands === undefined) return undefined;
  const names: ManualNames = {};
  for (const [, section, body = ''] of commands.matchAll(/^\.SS "([a-z]+)"$([\s\S]*?)(?=^\.SS|(?![\s\S]))/gm))
    for (const [, synopsis = ''] of body.matchAll(/^\.TP\n(.*)/gm)) {
      const verb =
        `${section} ${/^(?:[a-z][a-z_-]*(?: |$))*/.exec(synopsis.replace(/^\[([a-z]+)\]?/, '$1'))?.[0] ?? ''}`.trim();
      names[verb] = unique(`${names[verb] ?? ''} ${longOptions(synopsis)}`.match(/\S+/g) ?? []);
    }
  return names;
}

export function iscsiadmOptions(): string[] | undefined {
  const text = page('iscsiadm.8');
  return text === undefined ? undefined : longOptions(text.match(/^\.TP\n.*/gm)?.join(' ') ?? '').split(' ');
}

/** The page describes commands in prose: as "the NAME command", or as an entry of OTHER COMMANDS. */
export function targetcliCommands(): string[] | undefined {
  const text = page('targetcli.8');
  if (text === undefined) return undefined;
  const others = /^\.SH OTHER COMMANDS$([\s\S]*?)^\.SH/m.exec(text)?.[1]?.match(/(?<=^\.B )[a-z]+/gm) ?? [];
  const mentioned = text.replace(/^\.B /gm, '').match(/(?<=\bthe\s+)[a-z_]+(?=\s+command\b)/g) ?? [];
  return unique([...others, ...mentioned]).split(' ');
}
