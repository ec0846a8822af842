import { isUnsimulated } from '../../kernel/support';
import { ACCESS_DIRECTIVE, unsimulatedProvider } from './access';
import { HTTPD_SETTINGS, settingOf } from './setting-support';
import type { ConfigLine } from './syntax';

/** The directives that work here only outside `<Directory>` and its like, and those that work only inside. */
const OUTSIDE_ONLY = /^(redirect|(script)?alias$|proxypass$|directoryindex$|<files)/;
const INSIDE_ONLY = /^(options|sethandler)$/;
const HANDLERS = /^(server-(status|info)$|proxy:|none$)/i;

/** What a directive that works in general asks for that doesn't. */
function unsimulatedUse(line: ConfigLine, section: ConfigLine | undefined): string | undefined {
  const { name, written, words } = line;
  const [first = ''] = words;
  if (section && OUTSIDE_ONLY.test(name)) return `${written.replace(/^<.*/, '$&>')} inside ${section.written}>`;
  if (!section && INSIDE_ONLY.test(name)) return `${written} outside a section`;
  if (name.endsWith('log') && /^(\||syslog)/.test(first))
    return `${written} to ${first.startsWith('|') ? 'a program' : 'syslog'}`;
  const value = name === 'sethandler' && !HANDLERS.test(first) ? first : unsimulatedProvider(line);
  return value && `${written} ${value}`;
}

/** The lines that have no effect here, each with its file. */
export function unsimulatedLines(lines: readonly ConfigLine[], section?: ConfigLine): string[] {
  return lines.flatMap((line) => {
    const [name, value] = settingOf(line);
    const what = isUnsimulated(HTTPD_SETTINGS, name, value)
      ? name.replace(/^<.*/, '$&>')
      : unsimulatedUse(line, section);
    if (what) return `${what} in ${line.file}`;
    return unsimulatedLines(
      line.body,
      line.name === '<virtualhost' || ACCESS_DIRECTIVE.test(line.name) ? section : line,
    );
  });
}
