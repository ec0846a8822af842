import { refuse } from '../../kit/errors';
import { type Call, load, store } from './call';

type Setting = readonly [name: string, value: string];

export const globalFile = ({ process }: Call) => `${process.env.HOME ?? ''}/.gitconfig`;

/** Sections and keys are the same in any case; what stands between them isn't. */
export const canonical = (name: string) => name.replace(/^[^.]*|[^.]*$/g, (part) => part.toLowerCase());

/** Each line of a file with its section, and what it sets. */
function linesIn(call: Call, path: string): { text: string; section: string; setting?: Setting }[] {
  let section = '';
  return (load(call, path)?.match(/.*\n|.+/g) ?? []).map((line) => {
    const text = line.trimEnd();
    const [, name, below] = /^\s*\[([\w.-]+)(?: +"(.*)")?\]/.exec(text) ?? [];
    if (name) section = name.toLowerCase() + (below ? `.${below}` : '');
    const [, key, raw = 'true'] = /^\s*([\w-]+)\s*(?:=((?:"(?:\\.|[^"\\])*"|[^#;"])*))?/.exec(text) ?? [];
    if (!key) return { text, section };
    return { text, section, setting: [`${section}.${key.toLowerCase()}`, raw.trim().replace(/\\(.)|"/g, '$1')] };
  });
}

export function settingsIn(call: Call, path: string): Setting[] {
  return linesIn(call, path).flatMap(({ setting }) => (setting ? [setting] : []));
}

/** Of the system, the user, a repository and the command line: the last one counts. */
export function allSettings(call: Call, repository?: string): Setting[] {
  const files = ['/etc/gitconfig', globalFile(call), ...(repository ? [`${repository}/config`] : [])];
  const given = call.settings.map((text): Setting => {
    const [name = '', value = 'true'] = text.split(/=(.*)/);
    return [canonical(name), value];
  });
  return [...files.flatMap((path) => settingsIn(call, path)), ...given];
}

/** Null removes it. The other lines stay as they are. */
export function changeSetting(call: Call, path: string, name: string, value: string | null): void {
  const [, top = '', below, key] =
    /^([^.]+)\.(?:(.*)\.)?([^.]+)$/.exec(name) ?? refuse(`error: key does not contain a section: ${name}`, 2);
  const lines = linesIn(call, path);
  const texts = lines.map(({ text }) => text);
  const line = value === null ? [] : [`\t${key} = ${/[#;"\\]|^ | $/.test(value) ? JSON.stringify(value) : value}`];
  const at = lines.findLastIndex(({ setting }) => setting?.[0] === canonical(name));
  const end = lines.findLastIndex(({ section }) => canonical(`${section}.${key}`) === canonical(name));
  if (at >= 0) texts.splice(at, 1, ...line);
  else if (value === null) refuse('', 5);
  else if (end >= 0) texts.splice(end + 1, 0, ...line);
  else texts.push(`[${top}${below ? ` "${below}"` : ''}]`, ...line);
  store(call, path, `${texts.join('\n')}\n`);
}
